package io.gossip.cli.top;

import io.gossip.cli.common.MemberTable;
import io.gossip.member.internal.Printable;
import io.gossip.monitoring.health.Finding;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** One picture of {@code gossip top}: a pure function of what was asked and what is wanted. */
final class TopFrame {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);
  private static final List<String> STATES =
      List.of("alive", "suspect", "leaving", "left", "failed");

  /** A lower screen shows the beginning of such a picture. */
  private static final int SMALLEST_HEIGHT = 10;

  private static final int WIDEST_NAME = 32;

  /** Wider than any line: a file has room for whole names and tags. */
  private static final int UNCUT = 2_000;

  private static final int MOST_EVENTS = 20;

  private final TopShot shot;
  private final TopView view;
  private final int width;
  private final int height;
  private final boolean coloured;
  private final boolean whole;
  private final List<String> lines = new ArrayList<>();

  private TopFrame(
      TopShot shot, TopView view, int width, int height, boolean coloured, boolean whole) {
    this.whole = whole;
    this.shot = shot;
    this.view = view;
    this.width = Math.max(1, width);
    this.height = Math.max(SMALLEST_HEIGHT, height);
    this.coloured = coloured;
  }

  /**
   * Draws it.
   *
   * @param width columns of the terminal; no line is longer, colours not counted
   * @param height lines of the terminal; exactly so many come back
   * @param coloured whether states are coloured; they are always written out, too
   */
  static List<String> of(TopShot shot, TopView view, int width, int height, boolean coloured) {
    TopFrame frame = new TopFrame(shot, view, width, height, coloured, false);
    frame.draw();
    return List.copyOf(frame.lines.subList(0, Math.min(frame.lines.size(), Math.max(1, height))));
  }

  /** As long and wide as it takes: it may go into a file. */
  static List<String> whole(TopShot shot, TopView view) {
    TopFrame frame = new TopFrame(shot, view, UNCUT, 0, false, true);
    frame.draw();
    return List.copyOf(frame.lines);
  }

  static String tags(JsonObject member) {
    return member.getJsonObject("tags", new JsonObject()).stream()
        .sorted(java.util.Map.Entry.comparingByKey())
        .map(tag -> tag.getKey() + "=" + tag.getValue())
        .collect(Collectors.joining(","));
  }

  private void draw() {
    String self =
        shot.members().stream()
            .filter(member -> member.getBoolean("self", false))
            .map(member -> member.getString("name"))
            .findFirst()
            .orElse("?");
    line("gossip top  " + self + " at " + shot.web() + "  " + time(shot.at()) + " UTC");
    counts();
    health();
    line(
        String.format(
            Locale.ROOT,
            "local health score %.0f  queue %.0f  %.1f packets/s  %.1f kB/s",
            shot.gauge("health.score"),
            shot.gauge("queue"),
            shot.packetsPerSecond(),
            shot.bytesPerSecond() / 1_000));
    line("");
    int events = Math.min(shot.events().size(), whole ? MOST_EVENTS : (height - 8) / 3);
    table(
        whole ? shot.members().size() : height - lines.size() - 2 - events - (events > 0 ? 1 : 0));
    if (events > 0) {
      line("EVENTS");
      shot.events().stream().skip(shot.events().size() - events).forEach(this::event);
    }
    line(footer());
  }

  /** The overall status, then one line per finding as far as there is room. */
  private void health() {
    if (!shot.problem().isEmpty()) {
      coloured("DISCONNECTED: " + shot.problem(), "failed");
      return;
    }
    List<Finding> findings = shot.health().findings();
    if (findings.isEmpty()) {
      line("OK: " + shot.health().headline());
    }
    int room = whole ? findings.size() : Math.max(1, (height - SMALLEST_HEIGHT) / 4);
    int shown = Math.min(room, findings.size());
    for (int i = 0; i < shown; i++) {
      Finding finding = findings.get(i);
      String more =
          i == shown - 1 && shown < findings.size()
              ? " (+" + (findings.size() - shown) + " more)"
              : "";
      String look =
          switch (finding.severity()) {
            case CRITICAL -> "failed";
            case WARNING -> "suspect";
            case NOTICE, OK -> "alive";
          };
      coloured(finding.severity() + more + ": " + finding.line(), look);
      if (whole && !finding.advice().isEmpty()) {
        line("  -> " + finding.advice());
      }
    }
  }

  private void counts() {
    StringBuilder text = new StringBuilder();
    for (String state : STATES) {
      long count = shot.members().stream().filter(m -> m.getString("state").equals(state)).count();
      text.append(text.length() == 0 ? "" : "  ").append(state).append(' ').append(count);
    }
    line(text.toString());
  }

  /** Fills so many lines. */
  private void table(int room) {
    List<JsonObject> picked = view.pick(shot.members());
    int shown = picked.size() <= room ? picked.size() : room - 1;
    int names = picked.stream().mapToInt(m -> m.getString("name").length()).max().orElse(4);
    int widest = Math.max(Math.min(WIDEST_NAME, width / 3), width / 4);
    int nameWidth = Math.max(4, Math.min(names, widest));
    NameColumn column =
        new NameColumn(shot.members().stream().map(m -> m.getString("name")).toList(), nameWidth);
    line(row("STATE", column.cell("NAME"), "RTT", "CHANGED", "ADDRESS", "TAGS"));
    for (JsonObject member : picked.subList(0, Math.max(0, shown))) {
      String state = member.getString("state");
      String text =
          row(
              state + (member.containsKey("away") ? "*" : ""),
              column.cell(member.getString("name")),
              rtt(member),
              ago(shot.at() - member.getLong("since")),
              MemberTable.address(member),
              tags(member));
      coloured(text, state);
    }
    if (shown < picked.size()) {
      line("... " + (picked.size() - shown) + " more");
    }
    for (int i = picked.size(); i < room && !whole; i++) {
      line("");
    }
  }

  private static String row(
      String state, String name, String rtt, String changed, String address, String tags) {
    return String.format("%-8s  %s  %8s  %7s  %-21s  %s", state, name, rtt, changed, address, tags);
  }

  private static String rtt(JsonObject member) {
    double millis = TopView.rtt(member);
    return millis < 0 ? "-" : String.format(Locale.ROOT, "%.1f ms", millis);
  }

  /** In one unit, so that columns stay narrow. */
  private static String ago(long millis) {
    long seconds = Math.max(0, millis / 1_000);
    if (seconds < 60) {
      return seconds + " s";
    }
    if (seconds < 3_600) {
      return seconds / 60 + " min";
    }
    return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " d";
  }

  private void event(JsonObject event) {
    JsonObject member = event.getJsonObject("member", new JsonObject());
    String reason = event.getString("reason", "");
    line(
        time(event.getLong("at", 0L))
            + "  "
            + event.getString("type", "")
            + "  "
            + member.getString("name", "")
            + (reason.isEmpty() ? "" : ": " + reason));
  }

  private String footer() {
    return view.typing()
        ? "/" + view.filter() + "_   Enter: apply   Esc: clear"
        : "q quit   s sort: "
            + view.sort().text()
            + "   / filter"
            + (view.filter().isEmpty() ? "" : ": " + view.filter() + " (Esc to clear)");
  }

  private void line(String text) {
    lines.add(cut(text));
  }

  private void coloured(String text, String state) {
    String colour =
        switch (state) {
          case "suspect", "leaving" -> "\u001b[33m";
          case "failed" -> "\u001b[31m";
          case "left" -> "\u001b[2m";
          default -> "";
        };
    boolean plain = !coloured || colour.isEmpty();
    lines.add(plain ? cut(text) : colour + cut(text) + "\u001b[0m");
  }

  private String cut(String text) {
    String printable = Printable.of(text);
    return printable.length() <= width ? printable : printable.substring(0, width);
  }

  private static String time(long at) {
    return at == 0 ? "--:--:--" : TIME.format(Instant.ofEpochMilli(at));
  }
}
