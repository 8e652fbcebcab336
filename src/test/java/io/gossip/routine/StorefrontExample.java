package io.gossip.routine;

import examples.Storefront;
import io.gossip.WrittenPage;
import io.gossip.harness.ManualCommands;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The application of Going to production. Its values are the keys that each member publishes. */
final class StorefrontExample implements Example {
  private static final int INSTANCES = 4;
  private static final Pattern BACKUP = Pattern.compile("`(sqlite3 gossip\\.db [^`]*)`");

  private record Entry(String owner, String key, String value) {}

  private final Set<Entry> acknowledged = new HashSet<>();
  private Set<Entry> backedUp = Set.of();
  private int writes;
  private final Class<? extends Storefront> verticle;

  StorefrontExample() {
    this(Storefront.class);
  }

  /** Runs a subclass of the example in its place. */
  StorefrontExample(Class<? extends Storefront> verticle) {
    this.verticle = verticle;
  }

  @Override
  public String prefix() {
    return "web-";
  }

  @Override
  public Path resources() {
    return Path.of("conf/member");
  }

  @Override
  public String keyFile() {
    return "cluster.key";
  }

  @Override
  public List<String> javaArguments() throws IOException {
    return Example.javaArguments("production", "run", Storefront.class).stream()
        .map(word -> word.equals(Storefront.class.getName()) ? verticle.getName() : word)
        .toList();
  }

  @Override
  public void createSecrets(Site site, Member member) throws IOException, InterruptedException {
    site.shell(member, Example.commands("production", "members").get(1));
    site.variables().put("LOGINS", "logins.properties");
  }

  @Override
  public int readinessPort() {
    return Member.WEB_PORT;
  }

  @Override
  public String readinessPath() {
    return "/health/ready";
  }

  @Override
  public boolean runsAlone() {
    return true;
  }

  @Override
  public boolean forwardsRequests() {
    return false;
  }

  @Override
  public Http.Response request(String server) throws IOException {
    return Http.send("GET", server, "/members", "", "");
  }

  /** The instances accept connections in turn. Twice as many make up for the steady requests. */
  @Override
  public List<List<String>> memberLists(Member member) throws IOException {
    List<List<String>> lists = new ArrayList<>();
    for (int i = 0; i < 2 * INSTANCES; i++) {
      String names = Http.get(member.application(), "/members").replaceAll("[\\[\\]\\s]", "");
      lists.add(List.of(names.split(",", -1)));
    }
    return lists;
  }

  @Override
  public void write(Site site) throws IOException, InterruptedException {
    for (Member member : site.running()) {
      Entry entry = new Entry(member.name(), "key-" + ++writes, "value-" + writes);
      Path token =
          Path.of(new JsonObject(Http.get(member.web(), "/api/v1/session")).getString("tokenFile"));
      String headers =
          "Content-Type: application/json\r\nAuthorization: Bearer %s\r\n"
              .formatted(Files.readString(token).strip());
      String body = JsonObject.of("key", entry.key(), "value", entry.value()).encode();
      Http.bodyOf(Http.send("POST", member.web(), "/api/v1/state/set", headers, body), body);
      acknowledged.add(entry);
    }
  }

  /** A key belongs to its member, so only the keys of running members must be there. */
  @Override
  public List<String> lostValues(Site site) throws IOException, InterruptedException {
    List<String> owners = site.running().stream().map(Member::name).toList();
    List<String> lost = new ArrayList<>();
    for (Member member : site.running()) {
      Set<Entry> listed =
          member.json("/api/v1/state", 10).getJsonArray("entries").stream()
              .map(JsonObject.class::cast)
              .map(e -> new Entry(e.getString("peer"), e.getString("key"), e.getString("value")))
              .collect(Collectors.toSet());
      acknowledged.stream()
          .filter(entry -> owners.contains(entry.owner()) && !listed.contains(entry))
          .forEach(entry -> lost.add(member + " lacks " + entry));
    }
    return lost;
  }

  @Override
  public void diskLost(Member member) {
    acknowledged.removeIf(entry -> entry.owner().equals(member.name()));
  }

  @Override
  public void backUp(Site site) throws IOException, InterruptedException {
    Matcher command = BACKUP.matcher(ManualCommands.section(WrittenPage.file("storage"), "files"));
    if (!command.find()) {
      throw new AssertionError("Storage shows no backup command");
    }
    backedUp = Set.copyOf(acknowledged);
    for (Member member : site.running()) {
      site.shell(member, command.group(1).replaceFirst("^", "cd " + member.data() + "; "));
    }
  }

  @Override
  public void restore(Site site, List<Member> members) throws IOException, InterruptedException {
    for (Member member : members) {
      site.shell(member, "cd " + member.data() + "; rm gossip.db*; mv copy.db gossip.db");
    }
    acknowledged.retainAll(backedUp);
  }
}
