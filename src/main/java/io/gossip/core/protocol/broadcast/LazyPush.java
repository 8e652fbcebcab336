package io.gossip.core.protocol.broadcast;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Offer.Sense;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.queue.Heard;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Repairs losses in the tree broadcast. At each gossip interval, a peer announces the IDs of its
 * recent updates, and the recipient requests those it lacks. Announcements end sooner when others
 * report the same update, and continue longer when a peer has missed it.
 */
public final class LazyPush {
  /** The limit on IDs in one message. */
  static final int MAX_IDS = 255;

  private static final int MAX_PENDING = 1_024;

  /** A request is abandoned after this many repetitions. */
  private static final int MAX_RETRIES = 5;

  private final SwimContext context;
  private final Contacts contacts;
  private final WavePacker packer;

  /** Updates that were requested and have not arrived, by ID. */
  private final Map<Integer, Request> pending = new LinkedHashMap<>();

  private static final class Request {
    final MemberAddress holder;
    int attempts = 1;

    Request(MemberAddress holder) {
      this.holder = holder;
    }
  }

  public LazyPush(SwimContext context, Contacts contacts) {
    this.context = context;
    this.contacts = contacts;
    this.packer = new WavePacker(context, contacts);
  }

  /** Whether there is an update to announce or a request to repeat. */
  boolean hasWork(long now) {
    int limit = context.retransmitLimit();
    return !pending.isEmpty() || context.rumours().any(now, heard -> heard.worthOffering(limit));
  }

  /** Repeats the requests for updates that have not arrived since the last gossip interval. */
  void repeatRequests(long now, Effects out) {
    Map<MemberAddress, List<Integer>> late = new LinkedHashMap<>();
    Iterator<Map.Entry<Integer, Request>> all = pending.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Integer, Request> next = all.next();
      Request request = next.getValue();
      if (context.rumours().known(now, next.getKey()) || request.attempts > MAX_RETRIES) {
        all.remove();
      } else {
        List<Integer> ids = late.computeIfAbsent(request.holder, holder -> new ArrayList<>());
        if (ids.size() < MAX_IDS) { // the rest waits for the next interval
          request.attempts++;
          ids.add(next.getKey());
        }
      }
    }
    late.forEach((holder, ids) -> send(Sense.WANTED, ids, context.members().at(holder), out));
  }

  /** Announces the IDs of recent updates to a peer. */
  void offer(long now, Entry to, Effects out) {
    int limit = context.retransmitLimit();
    List<Integer> held = new ArrayList<>();
    List<Integer> missed = new ArrayList<>();
    for (Heard heard : context.rumours().lately(now)) {
      List<Integer> ids = heard.missed() ? missed : held;
      if (ids.size() < MAX_IDS && heard.worthOffering(limit)) {
        if (to.is(MemberState.ALIVE)) { // a suspect may never receive it
          heard.countOffer();
        }
        ids.add(heard.id);
      }
    }
    send(Sense.HELD, held, to, out);
    send(Sense.MISSED_BY_SOME, missed, to, out);
  }

  /** Handles another peer's announcement or request. */
  public void received(long now, Offer offer, MemberAddress from, Effects out) {
    Entry sender = context.members().at(from);
    if (sender == null || !sender.ours()) {
      out.refused(Refusal.UNEXPECTED, from);
    } else if (offer.sense() == Sense.WANTED) {
      sendUpdates(now, offer.rumours(), sender, out);
    } else {
      send(Sense.WANTED, addRequests(missing(now, offer), from), sender, out);
    }
  }

  private List<Integer> missing(long now, Offer offer) {
    List<Integer> missing = new ArrayList<>();
    for (int id : offer.rumours()) {
      Heard heard = context.rumours().get(id);
      if (!context.rumours().known(now, id)) {
        missing.add(id);
      } else if (heard != null) {
        heard.countEcho();
        if (offer.sense() == Sense.MISSED_BY_SOME) {
          context.rumours().missed(heard);
        }
      }
    }
    missing.removeAll(context.members().held(missing));
    return missing;
  }

  /** Records a request for each ID that has none yet, and returns those IDs. */
  private List<Integer> addRequests(List<Integer> ids, MemberAddress holder) {
    List<Integer> added = new ArrayList<>();
    for (int id : ids) {
      if (pending.size() < MAX_PENDING && pending.putIfAbsent(id, new Request(holder)) == null) {
        added.add(id);
      }
    }
    return added;
  }

  private void sendUpdates(long now, List<Integer> ids, Entry to, Effects out) {
    List<Encoded> updates = new ArrayList<>();
    for (int id : ids) {
      Heard heard = context.rumours().get(id);
      if (heard != null) {
        context.rumours().missed(heard);
        updates.add(heard.rumour);
      }
    }
    for (List<Encoded> packet : packer.packets(updates)) {
      if (context.budget().take(now)) {
        packer.send(packet, null, to, out);
      }
    }
  }

  private void send(Sense sense, List<Integer> ids, @Nullable Entry to, Effects out) {
    if (!ids.isEmpty() && to != null) {
      contacts.tell(to, new Offer(sense, ids), out);
    }
  }
}
