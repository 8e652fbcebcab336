package io.gossip.cli.doctor;

import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.remote.internal.RemoteNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the peer's list of members tells about the peer and about whoever wants to join. */
final class TableCheck {
  private static final String IDENTITY = "identity";
  private static final String VERSIONS = "versions";
  private static final String NAMES = "names";

  private static final int MOST_SHOWN = 5;

  private final Findings findings;
  private final MemberAddress peer;
  private final String ownName;

  /**
   * @param ownName of a peer that shall join; {@code null} for none
   */
  TableCheck(Findings findings, MemberAddress peer, String ownName) {
    this.findings = findings;
    this.peer = peer;
    this.ownName = ownName;
  }

  void run(List<RemoteNode> nodes, RemoteNode itself) {
    identity(nodes, itself);
    versions(nodes.stream().filter(node -> node.member().state().present()).toList());
    names(nodes);
  }

  private void identity(List<RemoteNode> nodes, RemoteNode itself) {
    long present = nodes.stream().filter(node -> node.member().state().present()).count();
    if (itself == null) {
      findings.unknown(
          IDENTITY, "cannot identify the member among the " + present + " that it lists");
      return;
    }
    String who =
        itself.member().name()
            + " in a cluster of "
            + present
            + ", dialect "
            + itself.member().dialect().text()
            + ", "
            + itself.spoken();
    if (itself.member().address().equals(peer)) {
      findings.ok(IDENTITY, who);
    } else {
      findings.warning(
          IDENTITY,
          who + "; it advertises " + itself.member().address() + " but was reached at " + peer,
          "Other members use the advertised address. Make sure that it is reachable, or correct it"
              + " with --advertise.");
    }
  }

  /** The rule of memberlist §10, for one newcomer of each dialect. */
  private void versions(List<RemoteNode> present) {
    Map<String, Long> dialects = new TreeMap<>();
    present.forEach(node -> dialects.merge(node.member().dialect().text(), 1L, Long::sum));
    List<String> misfits =
        present.stream()
            .filter(node -> !node.spoken().understandsUs(node.member().dialect()))
            .map(node -> node.member().name() + " (" + node.spoken() + ")")
            .limit(MOST_SHOWN)
            .toList();
    if (!misfits.isEmpty()) {
      findings.failed(
          VERSIONS,
          "incompatible protocol versions: " + String.join(", ", misfits),
          "These members reject vertx-gossip peers. Run a version with a compatible protocol on them.");
    } else if (dialects.size() > 1) {
      findings.warning(
          VERSIONS,
          "the cluster mixes dialects: " + dialects,
          "Members reject joins from the other dialect. Start all members with the same --dialect.");
    } else {
      String dialect = dialects.isEmpty() ? "serf" : dialects.keySet().iterator().next();
      findings.ok(VERSIONS, "all protocol versions are compatible; join with --dialect " + dialect);
    }
  }

  private void names(List<RemoteNode> nodes) {
    Map<MemberAddress, List<String>> byAddress =
        nodes.stream()
            .map(RemoteNode::member)
            .filter(member -> member.state().present())
            .collect(
                Collectors.groupingBy(
                    Member::address, Collectors.mapping(Member::name, Collectors.toList())));
    List<String> shared =
        byAddress.entrySet().stream()
            .filter(each -> each.getValue().size() > 1)
            .map(each -> String.join(" and ", each.getValue()) + " at " + each.getKey())
            .sorted()
            .limit(MOST_SHOWN)
            .toList();
    if (!shared.isEmpty()) {
      findings.warning(
          NAMES,
          "several members share an address: " + String.join("; ", shared),
          "If a member was renamed, run 'gossip force-leave OLD-NAME'. Otherwise, check --advertise.");
    }
    nodes.stream()
        .map(RemoteNode::member)
        .filter(member -> member.name().equals(ownName))
        .findFirst()
        .ifPresentOrElse(this::taken, () -> free(shared.isEmpty()));
  }

  private void taken(Member member) {
    String text = ownName + " is listed as " + member.state().text() + " at " + member.address();
    if (member.state().present()) {
      findings.failed(
          NAMES,
          text,
          "Names must be unique. Unless this is your own peer, choose a different --name.");
    } else {
      findings.ok(NAMES, text + ", so the name can be reused");
    }
  }

  private void free(boolean unique) {
    if (ownName != null) {
      findings.ok(NAMES, "the name " + ownName + " is available");
    } else if (unique) {
      findings.ok(NAMES, "no two members share an address");
    }
  }
}
