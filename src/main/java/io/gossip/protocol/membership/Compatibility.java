package io.gossip.protocol.membership;

import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.message.NodeState;
import io.gossip.message.Versions;
import io.gossip.protocol.table.Entry;
import io.gossip.protocol.table.Members;
import java.util.List;

/** Whether two groups understand each other's protocol versions (memberlist §10). */
public final class Compatibility {
  private int minProtocol;
  private int maxProtocol = 255;
  private int minDelegate;
  private int maxDelegate = 255;

  private Compatibility() {}

  /** Why these states must not be merged into our table; empty if they may. */
  public static String problem(List<NodeState> remote, Members local) {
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
