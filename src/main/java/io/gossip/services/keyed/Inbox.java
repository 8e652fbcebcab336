package io.gossip.services.keyed;

import io.gossip.member.internal.Printable;
import io.gossip.services.Failure;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Waiting;

/** Decides which requests may wait on this server for their keys, and ends the others. */
final class Inbox {
  private final Peers peers;
  private final Instances instances;
  private final Mailboxes mailboxes;
  private final KeyedEffects effects;
  private final Counts counts;

  Inbox(Peers peers, Instances instances, KeyedEffects effects, Counts counts) {
    this.peers = peers;
    this.instances = instances;
    this.mailboxes = instances.mailboxes;
    this.effects = effects;
    this.counts = counts;
  }

  void deliver(long now, Peer sender, Request request, long deadline) {
    Delivery delivery = new Delivery(sender, sender.channel, request, deadline);
    String self = peers.self.status.member();
    if (request.receiverVersion() != peers.self.version()
        || sender.redirectedKeys.contains(request.key())
        || !owns(request.key())) {
      redirect(delivery);
    } else if (deadline <= now) {
      delivery.respond(
          Result.notRun(Result.NO_ANSWER, "it timed out on its way to member " + self));
    } else if (!mailboxes.fits(instances.slot(request.key()), delivery)) {
      counts.add(KeyedCounter.REFUSED);
      delivery.respond(
          Result.notRun(
              Result.TOO_MANY,
              "member %s has reached the limit of %d waiting requests or %d bytes%s"
                  .formatted(self, Settings.MAX_REQUESTS, Settings.MAX_BYTES, Settings.SHARE)));
    } else {
      instances.enqueue(now, delivery);
    }
  }

  private boolean owns(String key) {
    return peers.ranking().owns(peers.self.status.session(), key);
  }

  private void redirect(Delivery delivery) {
    counts.add(KeyedCounter.REDIRECTED);
    delivery.redirect(peers.ranking().owner(delivery.request().key()));
  }

  /**
   * Applies a change of the servers. The promises that waiting keys have collected no longer count.
   *
   * @param lostKeys whether this endpoint may have lost keys
   */
  void serversChanged(boolean lostKeys) {
    for (Slot slot : mailboxes.slots()) {
      if (!owns(slot.key)) {
        mailboxes.clear(slot, this::redirect);
      }
      instances.readmit(slot);
    }
    if (lostKeys) {
      instances.evictAll(Ending.MOVED, slot -> !owns(slot.key));
    }
  }

  /**
   * Follows the edges of the wait-for graph (Chandy, Misra and Haas), and fails a request that
   * waits behind a task that waits for it. Only the highest ID passes the mailboxes of a cycle, so
   * only one of its requests fails.
   */
  void waiting(Peer from, Waiting message) {
    Slot slot = instances.slot(message.key());
    Task task = slot == null ? null : slot.task;
    if (slot == null || task == null) {
      return;
    }
    boolean running = slot.running != null && slot.running.is(from, message.id());
    if (running || !message.tasks().contains(task.id)) {
      message.tasks().stream().filter(id -> running || id > task.id).forEach(task::addWaiter);
      return;
    }
    Delivery victim = mailboxes.remove(slot, delivery -> delivery.is(from, message.id()));
    if (victim != null) {
      counts.add(KeyedCounter.CYCLES);
      String cycle = "key " + Printable.of(slot.key) + " is busy with a call that waits for it";
      effects.warn("a request has failed because of a call cycle: " + cycle);
      victim.respond(Result.notRun(Failure.CONFLICT, "it is part of a call cycle: " + cycle));
    }
  }
}
