package io.gossip.monitoring.metrics;

import java.util.HashMap;
import java.util.Map;

/** The help text of each metric, as a monitoring system shows it. */
final class MetricHelp {
  private static final Map<String, String> TEXTS = new HashMap<>();

  private MetricHelp() {}

  static {
    // Members and view agreement
    say("up", "Whether the peer is responding");
    say("ready", "Whether the peer is ready (1) or not (0)");
    say("members", "Members by state, including this peer");
    say("member.name", "Always 1, with this peer's name as a label");
    say("member.maintenance", "1 for each member whose maintenance window is open");
    say("maintenance.findings", "1 for findings that concern only members down for maintenance");
    say("member.events", "Member events published");
    say("agreement.differing", "Members whose view differs from this peer's");
    say("problems", "Current problems, listed in the problems field of gossip.stats");
    say("cluster.health", "Overall health: 1 for the current status, 0 for the others");
    say(
        "tls.certificate.expiry.timestamp.seconds",
        "Earliest expiry in the served TLS certificate chain, in epoch seconds");
    say("cluster.findings", "Current health findings, by code and severity");
    say("reports", "Current problems that any member reports, by code, subject and severity");
    say("calls", "Calls that have ended on this member, by kind and subject");
    say("calls.failed", "Calls that failed, except with errors that a handler returned on purpose");
    say("calls.seconds", "Total duration of the calls that have ended");
    say("replaced.members", "Failed members whose place a new member has taken");
    say("partitions", "Partitions suspected and healed");
    say("conflicts", "Name conflicts with other peers");
    say("names.lost", "Name conflict votes lost by this peer");
    say("seq", "Sequence number of the last member event");
    // Failure detection
    say(
        "health.score",
        "Lifeguard local health score: 0 is healthy, higher values extend timeouts");
    say("lags", "Event loop stalls detected");
    say("clock.set", "System clock changes detected");
    say("probes.late", "Direct pings that timed out");
    say("probes.failed", "Probes that received no direct or indirect ack");
    say("blocked.members", "Running members that this peer cannot reach over a transport");
    say("eventbus.unreachable", "Running nodes whose event bus this node cannot reach");
    say("eventbus.unreachable.from", "Nodes that cannot reach this node's event bus");
    say(
        "eventbus.certificate.expiry.seconds",
        "Earliest expiry of the event bus certificate and its issuers, in epoch seconds");
    say("eventbus.messages", "Event bus messages of this node's application");
    say("routing.avoided", "Members that requests are currently routed away from");
    say("routing.avoidances", "Times that requests were routed away from a member");
    say("suspicions.false", "Suspicions that were refuted");
    say("wakeups", "Pending protocol timers");
    say("probe.rtt", "Round-trip time of direct pings");
    say("rumour.spread", "Time for a canary broadcast to reach a member");
    say("loop.lag", "Event loop lag, measured as the delay of the peer's timers");
    // Packets and streams
    say("packets", "Datagrams received and sent");
    say("packets.failed", "Datagrams that could not be sent");
    say("packets.out.largest", "Size of the largest datagram sent, in bytes");
    say("packets.tcp.members", "Members whose packets travel over TCP");
    say("packets.links", "Open TCP connections that carry packets");
    say("packet.bytes", "Bytes received and sent over UDP");
    say("packet.messages", "Protocol messages in packets");
    say("stream.bytes", "Bytes received and sent over TCP");
    say("stream.requests", "Requests over TCP");
    say("stream.answers", "Responses over TCP");
    say("streams.failed", "Outbound TCP streams that failed");
    say("streams.ended", "Inbound TCP streams that closed prematurely");
    say("streams.open", "Open TCP streams");
    say("watches.opened", "Monitoring connections opened");
    say("watches.ended", "Monitoring connections closed");
    say("watches.open", "Open monitoring connections");
    say("drops", "Packets and frames that were dropped");
    say("refused", "Updates and requests rejected by protocol rules");
    say("foreign", "Traffic with a different label, key or dialect");
    say("errors", "Internal errors; please report each as a bug");
    say("seeds.unresolved", "Seed host names that could not be resolved");
    // Application messages
    say("queue.size", "Broadcasts queued for transmission");
    say("canaries.started", "Canary broadcasts started by this peer");
    say("canaries.expected", "Responses expected to canary broadcasts");
    say("canaries.answered", "Responses received to canary broadcasts");
    say("messages.sent", "Messages sent to individual members");
    say("messages.delivered", "Messages delivered to the application");
    say("user.events.heard", "User events delivered to the application");
    say("queries.asked", "Queries in progress that this peer sent");
    say("queries.heard", "Queries delivered to the application");
    say("queries.answered", "Queries to which the application responded");
    say("queries.too.long.answers", "Query responses that exceeded the size limit");
    say("state.owners", "Members with shared state");
    say("state.keys", "Keys in the shared state");
    say("state.bytes", "Size of the shared state, in bytes");
    say("table.size", "Entries in the peer's internal tables");
    // Maps, locks and counters
    say("data.calls", "Completed calls to maps, locks and counters");
    say("data.failures", "Calls to maps, locks and counters that failed");
    say("data.commit", "Duration of successful writes to maps and counters");
    say("data.flush", "Duration of writes to the data directory, including the flush");
    say("data.bytes", "Size of the maps, counters and locks in this node's copy, in bytes");
    say("data.max.bytes", "The maxDataBytes option of this node");
    say("data.problems", "Whether a node reports this shared data problem: 1 or 0");
    // Raft
    say("voting.quorum", "Whether maps, locks and counters can commit writes: 1 or 0");
    say("voting.durable", "Whether every Raft voter has a data directory: 1 or 0");
    say("voting.voters", "Raft voters");
    say("voting.missing", "Raft voters that are unreachable");
    say("voting.idle", "Raft voters that are unreachable or do not acknowledge writes");
    say("voting.failures.tolerated", "Raft voters that may still fail before nothing can commit");
    say("voting.conflict", "Whether the cluster contains conflicting shared data: 1 or 0");
    say(
        "recoveries",
        "Recoveries from a lost Raft quorum or a data conflict; each may have lost writes");
    say("discards", "Times that nodes gave up their shared data in favor of other data");
    // The store
    say("storage.queued", "Changes waiting to be written");
    say("storage.received", "Changes received by the store");
    say("storage.batches", "Transactions committed by the store");
    say("storage.written", "Rows written");
    say("storage.collapsed", "Changes superseded before they were written");
    say("storage.dropped", "Changes dropped because the write queue was full");
    say("storage.failed", "Writes that failed");
    // Keyed services and singletons
    say("keyed.serving", "Whether this member owns keys of the service (1) or not (0)");
    say("keyed.members", "Members that own keys of the service");
    say("keyed.active.keys", "Keys that have an instance on this member");
    say("keyed.max.active.keys", "The limit on this member's active keys");
    say("keyed.waiting.requests", "Requests that wait for their key on this member");
    say("keyed.pending.requests", "Requests sent by this member that have not ended");
    say("keyed.sent", "Requests sent by this member");
    say("keyed.retried", "Attempts repeated after one that certainly did not run");
    say("keyed.not.run", "Sent requests that ended without having run");
    say("keyed.failed", "Sent requests whose handler failed");
    say("keyed.unknown", "Sent requests whose outcome is unknown");
    say("keyed.handled", "Requests passed to a handler on this member");
    say("keyed.redirected", "Requests returned because this member did not own the key");
    say("keyed.refused", "Requests refused because of a limit");
    say("keyed.loads", "Loads of keys");
    say("keyed.load.failures", "Loads that failed");
    say("keyed.releases", "Releases of keys");
    say("keyed.release.failures", "Releases that were given up");
    say("keyed.timeouts", "Loads, handlers, timers and releases that timed out");
    say("keyed.relayed", "Batches that reached another member only through a third one");
    say("keyed.cycles", "Requests that this member failed to break a call cycle");
    say("keyed.cut.off", "Whether this server leaves keys to unreachable servers (1) or not (0)");
    say("keyed.saves.held", "Whether timers and releases wait for a silent server (1) or not (0)");
    say("keyed.timer.delay.seconds", "How long the most overdue timer has waited for others");
    say("keyed.disagreeing.members", "Other servers with a different value of exclusive");
    say("singleton.running", "Whether this candidate runs the singleton (1) or not (0)");
    say("job.last.run.timestamp.seconds", "Start of the scheduled job's last run that has ended");
    say("job.next.run.timestamp.seconds", "Due time of the scheduled job's next run");
  }

  private static void say(String name, String text) {
    TEXTS.put(name, text);
  }

  /**
   * Returns the help text for a name such as {@code gossip.packets}, or the words of an unknown
   * name.
   */
  static String of(String name) {
    String words = name.replace('-', '.');
    String own = words.startsWith("gossip.") ? words.substring("gossip.".length()) : words;
    return TEXTS.getOrDefault(own, own.replace('.', ' ') + ", as in gossip.stats");
  }
}
