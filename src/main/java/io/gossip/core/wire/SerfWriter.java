package io.gossip.core.wire;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Versions;
import io.gossip.core.message.serf.ConflictResponse;
import io.gossip.core.message.serf.Coordinate;
import io.gossip.core.message.serf.EventSummary;
import io.gossip.core.message.serf.JoinIntent;
import io.gossip.core.message.serf.KeyRequest;
import io.gossip.core.message.serf.KeyResponse;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryFilter;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.message.serf.Relay;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.SerfPushPull.StatusTime;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.member.Bytes;
import java.util.TreeMap;

/** Writes one Serf message, keys in ascending order (serf §4 and §5). */
final class SerfWriter implements SerfMessage.Receiver {
  private final MsgpackWriter out;

  SerfWriter(MsgpackWriter out) {
    this.out = out;
  }

  @Override
  public void onLeaveIntent(LeaveIntent intent) {
    out.octet(SerfType.LEAVE).mapHeader(3 + entries(intent.signature()));
    out.text("LTime").unsigned(intent.time());
    out.text("Node").text(intent.node());
    out.text("Prune").bool(intent.prune());
    write(intent.signature());
  }

  private static int entries(Signature signature) {
    return signature.missing() ? 0 : 1;
  }

  private void write(Signature signature) {
    if (!signature.missing()) {
      Announcement said = Announcement.of(signature);
      out.text(AnnouncementCodec.KEY).blob(AnnouncementCodec.encode(said));
    }
  }

  @Override
  public void onJoinIntent(JoinIntent intent) {
    out.octet(SerfType.JOIN).mapHeader(2);
    out.text("LTime").unsigned(intent.time());
    out.text("Node").text(intent.node());
  }

  @Override
  public void onUserEvent(UserEvent event) {
    out.octet(SerfType.USER_EVENT).mapHeader(4 + EventIdCodec.entries(event.id()));
    out.text("CC").bool(event.coalesce());
    out.text("LTime").unsigned(event.time());
    out.text("Name").text(event.name());
    out.text("Payload").bytes(event.payload());
    EventIdCodec.writeEntry(event.id(), out);
  }

  @Override
  public void onQuery(Query query) {
    out.octet(SerfType.QUERY).mapHeader(11 + entries(query.signature()));
    out.text("Addr").bytes(query.source().ip());
    out.text("Filters");
    if (query.filters().isEmpty()) {
      out.nil();
    } else {
      out.arrayHeader(query.filters().size());
      query.filters().forEach(filter -> out.bytes(filter(filter)));
    }
    out.text("Flags").unsigned(query.flags());
    out.text("ID").unsigned(query.id());
    out.text("LTime").unsigned(query.time());
    out.text("Name").text(query.name());
    out.text("Payload").bytes(query.payload());
    out.text("Port").unsigned(query.source().port());
    out.text("RelayFactor").unsigned(query.relayFactor());
    out.text("SourceNode").text(query.sourceNode());
    out.text("Timeout").signed(query.timeoutNanos());
    write(query.signature());
  }

  private static Bytes filter(QueryFilter filter) {
    MsgpackWriter out = new MsgpackWriter();
    if (filter instanceof QueryFilter.Nodes nodes) {
      out.octet(SerfType.FILTER_NODES).arrayHeader(nodes.names().size());
      nodes.names().forEach(out::text);
    } else if (filter instanceof QueryFilter.Tag tag) {
      out.octet(SerfType.FILTER_TAG).mapHeader(2);
      out.text("Expr").text(tag.expression()).text("Tag").text(tag.tag());
    } else if (filter instanceof QueryFilter.Unknown unknown) {
      if (unknown.raw().isEmpty()) {
        throw new IllegalArgumentException(
            "a filter must not be empty, because it would crash older members");
      }
      return unknown.raw();
    }
    return Bytes.wrap(out.toArray());
  }

  @Override
  public void onQueryResponse(QueryResponse response) {
    out.octet(SerfType.QUERY_RESPONSE).mapHeader(5 + entries(response.signature()));
    out.text("Flags").unsigned(response.flags());
    out.text("From").text(response.from());
    out.text("ID").unsigned(response.id());
    out.text("LTime").unsigned(response.time());
    out.text("Payload").bytes(response.payload());
    write(response.signature());
  }

  @Override
  public void onConflictResponse(ConflictResponse response) {
    out.octet(SerfType.CONFLICT_RESPONSE);
    if (!response.known()) {
      out.nil();
      return;
    }
    Versions.Range protocol = Versions.in(response.versions()).protocol();
    Versions.Range delegate = Versions.in(response.versions()).delegate();
    out.mapHeader(11);
    out.text("Addr").bytes(response.address().ip());
    out.text("DelegateCur").unsigned(delegate.current());
    out.text("DelegateMax").unsigned(delegate.max());
    out.text("DelegateMin").unsigned(delegate.min());
    out.text("Name").text(response.name());
    out.text("Port").unsigned(response.address().port());
    out.text("ProtocolCur").unsigned(protocol.current());
    out.text("ProtocolMax").unsigned(protocol.max());
    out.text("ProtocolMin").unsigned(protocol.min());
    out.text("Status").signed(response.status());
    out.text("Tags").mapHeader(response.tags().size());
    new TreeMap<>(response.tags()).forEach((name, value) -> out.text(name).text(value));
  }

  @Override
  public void onKeyRequest(KeyRequest request) {
    out.octet(SerfType.KEY_REQUEST).mapHeader(1).text("Key").bytes(request.key());
  }

  @Override
  public void onKeyResponse(KeyResponse response) {
    out.octet(SerfType.KEY_RESPONSE).mapHeader(4).text("Keys");
    if (response.keys().isEmpty()) {
      out.nil();
    } else {
      out.arrayHeader(response.keys().size());
      response.keys().forEach(out::text);
    }
    out.text("Message").text(response.message());
    out.text("PrimaryKey").text(response.primaryKey());
    out.text("Result").bool(response.result());
  }

  @Override
  public void onRelay(Relay relay) {
    out.octet(SerfType.RELAY).mapHeader(2);
    out.text("DestAddr").mapHeader(3);
    out.text("IP").bytes(relay.destination().ip());
    out.text("Port").signed(relay.destination().port());
    out.text("Zone").text("");
    out.text("DestName").text(relay.destinationName());
    out.plain(relay.inner());
  }

  @Override
  public void onSerfPushPull(SerfPushPull state) {
    out.octet(SerfType.PUSH_PULL).mapHeader(state.senders().isEmpty() ? 6 : 7);
    out.text("EventLTime").unsigned(state.eventTime());
    out.text("Events").arrayHeader(state.slots());
    int next = 0;
    for (Slot slot : state.events()) {
      nils(slot.index() - next);
      slot(slot);
      next = slot.index() + 1;
    }
    nils(state.slots() - next);
    out.text("LTime").unsigned(state.memberTime());
    out.text("LeftMembers").arrayHeader(state.left().size());
    state.left().forEach(out::text);
    out.text("QueryLTime").unsigned(state.queryTime());
    if (!state.senders().isEmpty()) {
      out.text(SerfCodec.SENDERS).arrayHeader(2 * state.senders().size());
      state
          .senders()
          .forEach(latest -> EventIdCodec.write(latest.id(), out.unsigned(latest.time())));
    }
    out.text("StatusLTimes").mapHeader(state.statusTimes().size());
    for (StatusTime status : state.statusTimes()) {
      out.text(status.name()).unsigned(status.time());
    }
  }

  @Override
  public void onEventSummary(EventSummary summary) {
    EventSummaryCodec.write(summary, out);
  }

  private void nils(int count) {
    if (count < 0) {
      throw new IllegalArgumentException(
          "slots must be in ascending order and within the ring buffer");
    }
    for (int i = 0; i < count; i++) {
      out.nil();
    }
  }

  private void slot(Slot slot) {
    out.mapHeader(2).text("Events").arrayHeader(slot.events().size());
    for (Event event : slot.events()) {
      boolean aged = event.ageMillis() != Event.UNKNOWN_AGE;
      out.mapHeader((aged ? 3 : 2) + EventIdCodec.entries(event.id()));
      if (aged) {
        out.text(SerfCodec.AGE).unsigned(event.ageMillis());
      }
      out.text("Name").text(event.name()).text("Payload").bytes(event.payload());
      EventIdCodec.writeEntry(event.id(), out);
    }
    out.text("LTime").unsigned(slot.time());
  }

  /** The payload of an ack, which is no message of its own. */
  void coordinate(Coordinate coordinate, long events) {
    out.octet(SerfType.COORDINATE_VERSION).mapHeader(events == 0 ? 4 : 5);
    out.text("Adjustment").float64(coordinate.adjustment());
    out.text("Error").float64(coordinate.error());
    if (events != 0) {
      out.text(SerfCodec.EVENTS).signed(events);
    }
    out.text("Height").float64(coordinate.height());
    out.text("Vec").arrayHeader(coordinate.vector().size());
    coordinate.vector().forEach(out::float64);
  }
}
