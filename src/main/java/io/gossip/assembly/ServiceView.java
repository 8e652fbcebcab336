package io.gossip.assembly;

import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceHost.Follower;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Passes a peer's changes to the services that follow them, so that a state change costs only the
 * followers of its key. It keeps no copy: each list comes from the peer. Thread-safe.
 */
@NullMarked
final class ServiceView {
  private static final long RETRY_MILLIS = 1_000;

  /** By key. The lists are immutable, and none is empty. */
  private final Map<String, List<Subscription>> subscriptions = new ConcurrentHashMap<>();

  /** See {@link ServiceHost#follow}. */
  Runnable follow(ServiceHost host, String key, Follower follower) {
    Subscription added = new Subscription(host, key, follower);
    subscriptions.merge(
        key, List.of(added), (known, one) -> Stream.concat(known.stream(), one.stream()).toList());
    added.list();
    return () -> {
      added.closed = true;
      subscriptions.computeIfPresent(
          key,
          (_, known) -> {
            List<Subscription> rest = known.stream().filter(each -> !each.equals(added)).toList();
            return rest.isEmpty() ? null : rest;
          });
    };
  }

  /** Reports that the peer, or its run, is another one. */
  void listAgain() {
    subscriptions.values().forEach(all -> all.forEach(each -> each.host.later(each::list)));
  }

  void changed(MemberEvent event) {
    subscriptions.values().forEach(all -> tell(all, follower -> follower.changed(event)));
  }

  void changed(StateEntry entry) {
    tell(subscriptions.getOrDefault(entry.key(), List.of()), follower -> follower.changed(entry));
  }

  private static void tell(List<Subscription> all, Consumer<Follower> change) {
    all.forEach(each -> each.host.later(() -> each.tell(change)));
  }

  /** Confined to the thread of its host. */
  private static final class Subscription {
    final ServiceHost host;
    final String key;
    final Follower follower;
    int reads;

    /** Whether the latest read has ended with a list. That list includes all earlier changes. */
    boolean listed;

    boolean closed;

    Subscription(ServiceHost host, String key, Follower follower) {
      this.host = host;
      this.key = key;
      this.follower = follower;
    }

    void list() {
      int read = ++reads;
      listed = false;
      host.read(
          key,
          listing ->
              ifLatest(
                  read,
                  () -> {
                    listed = true;
                    follower.listed(listing);
                  }),
          _ ->
              ifLatest(
                  read,
                  () -> {
                    host.after(RETRY_MILLIS, () -> ifLatest(read, this::list));
                    follower.lost();
                  }));
    }

    void ifLatest(int read, Runnable action) {
      if (read == reads && !closed) {
        action.run();
      }
    }

    void tell(Consumer<Follower> change) {
      if (listed && !closed) {
        change.accept(follower);
      }
    }
  }
}
