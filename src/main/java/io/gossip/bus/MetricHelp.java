package io.gossip.bus;

import java.util.HashMap;
import java.util.Map;

/** A few words on each metric, for those who meet it in a monitoring system. */
final class MetricHelp {
  private static final Map<String, String> TEXTS = new HashMap<>();

  private MetricHelp() {}

  static {
    // Members and agreement
    say("up", "Whether the peer answers");
    say("ready", "Whether the peer takes part in its group: 1 or 0");
    say("members", "Members by state, this peer among them");
    say("member.events", "Member events published");
    say("agreement.differing", "Members that see another group");
    say("problems", "Things that the peer says are wrong: see problems of gossip.stats");
    say("partitions", "Partitions suspected and healed");
    say("conflicts", "Other peers that claimed this one's name");
    say("names.lost", "Votes on this peer's name that it lost");
    say("seq", "Number of the last member event");
    // Failure detection
    say("health.score", "Lifeguard's awareness: 0 is well, each point stretches the timeouts");
    say("lags", "Pauses of the event loop that were noticed");
    say("clock.set", "Times that the system's clock was set");
    say("probes.late", "Direct pings without an answer in time");
    say("probes.failed", "Probes that nobody got answered");
    say("suspicions.false", "Suspects that came back");
    say("wakeups", "Timers of the protocol that wait");
    say("probe.rtt", "Round trips of direct pings");
    say("rumour.spread", "How long canaries take to single members");
    say("loop.lag", "How late the peer's timers come");
    // Packets and streams
    say("packets", "Datagrams received and sent");
    say("packets.failed", "Datagrams that the system refused to send");
    say("packets.out.largest", "Bytes of the largest datagram sent");
    say("packet.bytes", "Bytes of datagrams");
    say("packet.messages", "Messages in datagrams");
    say("stream.bytes", "Bytes over TCP");
    say("stream.requests", "Requests over TCP");
    say("stream.answers", "Answers over TCP");
    say("streams.failed", "Own TCP streams that came to nothing");
    say("streams.ended", "TCP streams of others that ended before their time");
    say("streams.open", "TCP streams open now");
    say("watches.opened", "Monitoring connections opened");
    say("watches.ended", "Monitoring connections that ended");
    say("watches.open", "Monitoring connections open now");
    say("drops", "Packets and frames that were dropped");
    say("refused", "Claims and requests that the rules left out");
    say("foreign", "Traffic of another label, key or dialect");
    say("errors", "Faults of the peer itself: each is worth a report");
    say("seeds.unresolved", "Seeds whose name had no address");
    // What applications send
    say("queue.size", "Broadcasts that wait to be sent on");
    say("canaries.started", "Broadcasts that only measure, begun here");
    say("canaries.expected", "Answers expected to them");
    say("canaries.answered", "Answers that came");
    say("messages.sent", "Messages sent to single members");
    say("messages.delivered", "Messages handed to the application");
    say("user.events.heard", "User events handed to the application");
    say("queries.asked", "Own queries that are open");
    say("queries.heard", "Queries handed to the application");
    say("queries.answered", "Queries that the application answered");
    say("queries.too.long.answers", "Answers too long to be sent");
    say("state.owners", "Members with shared state");
    say("state.keys", "Keys of the shared state");
    say("state.bytes", "Bytes of the shared state");
    say("table.size", "Entries of the tables that a peer keeps");
    // Raft
    say("voting.quorum", "Whether maps, locks and counters have a Raft quorum: 1 or 0");
    say("voting.voters", "Raft voters");
    say("voting.missing", "Raft voters that are unreachable");
    say("recoveries", "Recoveries from a lost Raft quorum; each may have lost the latest writes");
    // The store
    say("storage.queued", "Changes that wait to be stored");
    say("storage.received", "Changes that the store was given");
    say("storage.batches", "Transactions of the store");
    say("storage.written", "Rows written");
    say("storage.collapsed", "Changes that newer ones replaced before they were written");
    say("storage.dropped", "Changes dropped because too many waited");
    say("storage.failed", "Writes that failed");
  }

  private static void say(String name, String text) {
    TEXTS.put(name, text);
  }

  /** Of a name such as {@code gossip.packets}; a new one is explained by its own words. */
  static String of(String name) {
    String words = name.replace('-', '.');
    String own = words.startsWith("gossip.") ? words.substring("gossip.".length()) : words;
    return TEXTS.getOrDefault(own, own.replace('.', ' ') + ", as in gossip.stats");
  }
}
