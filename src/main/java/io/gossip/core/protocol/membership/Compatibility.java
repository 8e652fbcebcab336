package io.gossip.core.protocol.membership;

import io.gossip.core.message.NodeState;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.core.protocol.table.Self;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks protocol versions (memberlist §10). A member must understand this peer's protocol version,
 * and each must understand the other's delegate version. memberlist checks only push/pulls. This
 * peer also checks alive messages, so that gossip alone cannot merge incompatible clusters.
 */
public final class Compatibility {
  private int minProtocol;
  private int maxProtocol = 255;
  private int minDelegate;
  private int maxDelegate = 255;

  private Compatibility() {}

  /**
   * Why a member cannot join the cluster.
   *
   * @param reason {@link Refusal#VERSION} or {@link Refusal#DIALECT}
   * @param problem a one-line description
   */
  public record Mismatch(Refusal reason, String problem) {
    /** Counts the refused message and reports the incompatible sender. */
    public void report(MemberAddress from, Effects out) {
      out.refused(reason, from);
      out.incompatible(reason, from, problem);
    }
  }

  /**
   * Checks the members of a push/pull. The result names the first member that is incompatible with
   * this one, or else a version outside the range that all members share.
   *
   * @return {@code null} if the members may be merged
   */
  public static @Nullable Mismatch check(Self self, List<NodeState> remote, Members local) {
    String problem = problem(remote, local);
    if (problem.isEmpty()) {
      return null;
    }
    for (NodeState node : remote) {
      Mismatch mismatch = between(self.name, self.versions, node.name(), node.versions());
      if (mismatch != null && !self.is(node.name())) {
        return mismatch;
      }
    }
    return new Mismatch(Refusal.VERSION, problem);
  }

  /**
   * Checks one member against this one. A member that reports no versions has no delegate.
   *
   * @return {@code null} if they are compatible
   */
  static @Nullable Mismatch between(String self, Bytes own, String other, Bytes theirs) {
    if (own.length() < Versions.BYTES) {
      return null;
    }
    boolean said = theirs.length() >= Versions.BYTES;
    Versions ours = Versions.in(own);
    Versions others = Versions.in(said ? theirs : Bytes.EMPTY);
    // One direction only: memberlist accepts a member whose version is outside its own range.
    if (said && !others.protocol().understands(ours.protocol())) {
      String them = side("protocol version", others.protocol(), others);
      String us = side("protocol version", ours.protocol(), ours);
      return new Mismatch(Refusal.VERSION, describe(other, them, self, us));
    }
    if (ours.delegate().understands(others.delegate())
        && others.delegate().understands(ours.delegate())) {
      return null;
    }
    String them = side("delegate version", others.delegate(), others);
    String us = side("delegate version", ours.delegate(), ours);
    boolean dialects = ours.dialect() != others.dialect();
    return new Mismatch(
        dialects ? Refusal.DIALECT : Refusal.VERSION, describe(other, them, self, us));
  }

  private static String describe(String other, String them, String self, String us) {
    return other + " speaks " + them + ", " + self + " " + us;
  }

  private static String side(String what, Versions.Range range, Versions all) {
    return String.format(
        "%s %d (%d to %d, dialect %s)",
        what, range.current(), range.min(), range.max(), all.dialect().text());
  }

  /** Describes a version outside the range that all alive members support; empty if none is. */
  static String problem(List<NodeState> remote, Members local) {
    Compatibility range = new Compatibility();
    for (NodeState node : remote) {
      if (node.state() == NodeState.ALIVE && node.versions().length() >= Versions.BYTES) {
        range.narrow(node.versions());
      }
    }
    for (Entry entry : local.ring()) {
      if (entry.is(MemberState.ALIVE) && entry.versions().length() >= Versions.BYTES) {
        range.narrow(entry.versions());
      }
    }
    for (NodeState node : remote) {
      String problem = range.problem(node.name(), node.versions());
      if (!problem.isEmpty()) {
        return problem;
      }
    }
    for (Entry entry : local.ring()) {
      String problem = range.problem(entry.name(), entry.versions());
      if (!problem.isEmpty()) {
        return problem;
      }
    }
    return "";
  }

  private void narrow(Bytes bytes) {
    Versions versions = Versions.in(bytes);
    minProtocol = Math.max(minProtocol, versions.protocol().min());
    maxProtocol = Math.min(maxProtocol, versions.protocol().max());
    minDelegate = Math.max(minDelegate, versions.delegate().min());
    maxDelegate = Math.min(maxDelegate, versions.delegate().max());
  }

  private String problem(String name, Bytes bytes) {
    Versions versions = Versions.in(bytes);
    int protocol = versions.protocol().current();
    int delegate = versions.delegate().current();
    if (protocol < minProtocol || protocol > maxProtocol) {
      return text(name, "protocol version", protocol, minProtocol, maxProtocol);
    }
    if (delegate < minDelegate || delegate > maxDelegate) {
      return text(name, "delegate protocol version", delegate, minDelegate, maxDelegate);
    }
    return "";
  }

  private static String text(String name, String what, int version, int min, int max) {
    return what
        + " "
        + version
        + " of "
        + name
        + " is outside the supported range "
        + min
        + " to "
        + max;
  }
}
