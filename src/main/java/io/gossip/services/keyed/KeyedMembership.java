package io.gossip.services.keyed;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members and one keyed service's announcements, as the peer reports them. */
final class KeyedMembership {
  private final ServiceHost host;
  private final Runnable onChange;
  private final Map<String, Member> live = new LinkedHashMap<>();
  private final FailureBatcher batcher;

  /** The live members, and those whose failure is waiting for its batch. */
  private Set<String> adopted = Set.of();

  private final Map<String, Announcement> announced = new HashMap<>();

  /** The members whose announcements have changed since {@link #applyTo}. */
  private final Set<String> changed = new HashSet<>();

  /** The members that have left or crashed, until the endpoint has been told. */
  private final Set<String> exited = new LinkedHashSet<>();

  private final MinorityWait wait;
  private @Nullable Member self;

  KeyedMembership(ServiceHost host, MinorityWait wait, Runnable onChange) {
    this.wait = wait;
    this.host = host;
    this.batcher = new FailureBatcher(host, this::adopt);
    this.onChange = onChange;
  }

  /** The name of this member, or null if it is not part of the cluster. */
  @Nullable String self() {
    return self != null && self.state().present() ? self.name() : null;
  }

  /** Whether this member is alive, is not leaving and is not in maintenance. */
  boolean mayServe() {
    return self != null
        && self.state().present()
        && self.state() != MemberState.LEAVING
        && self.details().awayUntil().orElse(0) <= host.wallTime();
  }

  boolean hasAnnouncement(String member) {
    return announced.containsKey(member);
  }

  /** The live members that serve with the other value of {@code exclusive}, sorted by name. */
  List<String> disagreeing(boolean exclusive) {
    return announced.values().stream()
        .filter(each -> each.exclusive() != exclusive)
        .map(each -> each.status().member())
        .filter(live::containsKey)
        .sorted()
        .toList();
  }

  /**
   * Passes the changes to an endpoint.
   *
   * @param all whether the endpoint is new
   */
  void applyTo(KeyedEndpoint endpoint, long now, boolean all) {
    exited.stream().filter(member -> !adopted.contains(member)).forEach(endpoint::exited);
    exited.retainAll(adopted);
    endpoint.members(now, self() == null ? Set.of() : adopted);
    if (all) {
      changed.addAll(announced.keySet());
    }
    for (String member : changed) {
      Announcement announcement = announced.get(member);
      endpoint.listed(now, member, announcement == null ? null : announcement.status());
    }
    changed.clear();
  }

  void members(Collection<Member> all) {
    wait.members(host.now(), all);
    live.clear();
    all.forEach(this::put);
    batcher.flush();
  }

  void changed(MemberEvent event) {
    wait.changed(host.now(), event);
    Member member = event.member();
    if (event.type() == MemberEventType.REAP) {
      forget(member.name());
      return;
    }
    if (member.state() == MemberState.LEFT
        || (event.type() == MemberEventType.FAILED && event.evidence().refused())) {
      exited.add(member.name());
    } else {
      exited.remove(member.name());
    }
    if (!put(member)) {
      return;
    }
    if (member.self()) {
      onChange.run();
    } else if (member.state() == MemberState.DEAD) {
      batcher.failed();
    } else {
      batcher.flush();
    }
  }

  private void adopt() {
    adopted = Set.copyOf(live.keySet());
    onChange.run();
  }

  private boolean put(Member member) {
    if (member.self()) {
      self = member;
      return true;
    }
    return member.state().present()
        ? live.put(member.name(), member) == null
        : live.remove(member.name()) != null;
  }

  private void forget(String name) {
    live.remove(name);
    announced.remove(name);
    batcher.flush();
  }

  void announcements(List<Announcement> all) {
    changed.addAll(announced.keySet());
    announced.clear();
    all.forEach(each -> put(each.status().member(), each));
    onChange.run();
  }

  void announcement(String member, @Nullable Announcement announcement) {
    put(member, announcement);
    onChange.run();
  }

  private void put(String member, @Nullable Announcement announcement) {
    if (announcement == null) {
      announced.remove(member);
    } else {
      announced.put(member, announcement);
    }
    changed.add(member);
  }

  void lost() {
    self = null;
    onChange.run();
  }
}
