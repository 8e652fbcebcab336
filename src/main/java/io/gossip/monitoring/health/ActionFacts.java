package io.gossip.monitoring.health;

import static java.util.Map.entry;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.monitoring.health.Step.Kind;
import java.util.Map;
import java.util.Set;

/** Describes audit entries: who did what to which target, and with what outcome. */
final class ActionFacts {
  /**
   * The wording of one action.
   *
   * @param object the text after the verb if the entry has no target
   * @param beforeTarget the text between the verb and the target
   */
  private record Phrase(String past, String infinitive, String object, String beforeTarget) {
    Phrase(String past, String infinitive, String object) {
      this(past, infinitive, object, object + " ");
    }
  }

  private static final Phrase LIST_KEYS = new Phrase("listed", "list", " the encryption keys");
  private static final Map<String, Phrase> PHRASES =
      Map.ofEntries(
          entry(
              "join", new Phrase("made", "make", " this peer join a cluster", " this peer join ")),
          entry("leave", new Phrase("made", "make", " this peer leave the cluster")),
          entry("rejoin", new Phrase("made", "make", " this peer rejoin the cluster")),
          entry("away", new Phrase("changed", "change", " the maintenance window of this peer")),
          entry("tags", new Phrase("changed", "change", " the tags of this peer")),
          entry("tags/update", new Phrase("changed", "change", " the tags of this peer")),
          entry(
              "everywhere",
              new Phrase("waited", "wait", " for this peer's updates to reach all members")),
          entry("services/locate", new Phrase("looked up", "look up", " the owner of a key")),
          entry("event", new Phrase("sent", "send", " an event", " the event ")),
          entry("query", new Phrase("sent", "send", " a query", " the query ")),
          entry("force-leave", new Phrase("ran", "run", " force-leave", " force-leave on ")),
          entry(
              "recover",
              new Phrase(
                  "requested",
                  "request",
                  " a recovery from quorum loss",
                  " a recovery with data ")),
          entry(
              "raft.recover",
              new Phrase("started", "start", " a recovery", " a recovery with data ")),
          entry("snapshot", new Phrase("saved", "save", " a snapshot of the shared data")),
          entry(
              "decommission",
              new Phrase("decommissioned", "decommission", " this node", " the voter ")),
          entry("state/set", new Phrase("set", "set", " a state key", " the state key ")),
          entry("state/delete", new Phrase("deleted", "delete", " a state key", " the state key ")),
          entry("keys", LIST_KEYS),
          entry("keys/list", LIST_KEYS),
          entry(
              "keys/install",
              new Phrase("installed", "install", " an encryption key", " the encryption key ")),
          entry(
              "keys/use",
              new Phrase(
                  "changed",
                  "change",
                  " the primary encryption key",
                  " the primary encryption key to ")),
          entry(
              "keys/remove",
              new Phrase("removed", "remove", " an encryption key", " the encryption key ")),
          entry("demo/crash", new Phrase("crashed", "crash", " a peer", " the peer ")),
          entry("demo/pause", new Phrase("paused", "pause", " a peer", " the peer ")),
          entry("demo/cut", new Phrase("cut off", "cut off", " a peer", " the peer ")),
          entry("demo/restart", new Phrase("restarted", "restart", " a peer", " the peer ")),
          entry("demo/add", new Phrase("added", "add", " a peer", " the peer ")),
          entry("login", new Phrase("logged", "log", " in")),
          entry("logout", new Phrase("logged", "log", " out")));

  private static final Set<String> READ_ONLY =
      Set.of(
          "login",
          "logout",
          "keys",
          "keys/list",
          "query",
          "everywhere",
          "snapshot",
          "services/locate");

  private ActionFacts() {}

  static Fact of(AuditEntry entry) {
    boolean maintenance = entry.action().equals("away") && !entry.about().isEmpty();
    Phrase phrase =
        maintenance
            ? maintenance(entry.about())
            : PHRASES.getOrDefault(
                entry.action(), new Phrase("called", "call", " " + entry.action()));
    Sentence object =
        maintenance || entry.about().isEmpty()
            ? Sentence.of(phrase.object())
            : Sentence.of(phrase.beforeTarget()).quote(entry.about());
    boolean done = entry.outcome().equals("done");
    boolean partial = entry.outcome().equals("partial");
    Sentence sentence =
        done
            ? actor(entry).words(" " + phrase.past()).then(object)
            : actor(entry)
                .words(" tried to " + phrase.infinitive())
                .then(object)
                .words(outcome(entry));
    Fact fact = Fact.of(done ? Kind.ACTION : Kind.NO_ACTION, entry.at(), sentence);
    return (done || partial) && !READ_ONLY.contains(entry.action()) ? fact.asChange() : fact;
  }

  private static Phrase maintenance(String durationMillis) {
    String object = " the maintenance of this peer";
    return durationMillis.equals("0")
        ? new Phrase("ended", "end", object)
        : new Phrase("started", "start", object);
  }

  private static String outcome(AuditEntry entry) {
    return switch (entry.outcome()) {
      case AuditEntry.REFUSED -> ", but was refused";
      case "failed" -> ", but the request failed";
      case "partial" -> ", which succeeded only in part";
      default -> "; the outcome is unknown";
    };
  }

  private static Sentence actor(AuditEntry entry) {
    if (entry.action().equals("raft.recover")) {
      return Sentence.of("Member ").quote(entry.from());
    }
    return switch (entry.user()) {
      case "local" -> Sentence.of("A local user");
      case "owner" -> Sentence.of("The owner of this peer");
      case "" -> Sentence.of("A client at ").quote(entry.from());
      default -> Sentence.of("User ").quote(entry.user()).words(" at ").quote(entry.from());
    };
  }
}
