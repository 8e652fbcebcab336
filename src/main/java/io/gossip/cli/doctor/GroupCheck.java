package io.gossip.cli.doctor;

import io.gossip.cli.common.GroupFlags;
import io.gossip.member.MemberAddress;
import io.gossip.remote.RemoteOptions;
import io.gossip.remote.internal.PeerProbe;
import io.gossip.remote.internal.RemoteNode;
import io.gossip.remote.internal.Trouble;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * Whether key and label are those of the peer's group; if not, tries to find out which is wrong.
 */
final class GroupCheck {
  private static final String CHECK = "group";

  private final Vertx vertx;
  private final MemberAddress peer;
  private final GroupFlags group;
  private final Findings findings;
  private RemoteOptions options;

  GroupCheck(
      Vertx vertx, MemberAddress peer, RemoteOptions options, GroupFlags group, Findings findings) {
    this.vertx = vertx;
    this.peer = peer;
    this.options = options;
    this.group = group;
    this.findings = findings;
  }

  /** What the peer understands, as far as it was found; else what was given. */
  RemoteOptions options() {
    return options;
  }

  /** The peer's members, {@code null} if it cannot be understood. */
  List<RemoteNode> nodes() {
    Tried<List<RemoteNode>> given = ask(options);
    if (given.done()) {
      findings.ok(CHECK, understood());
      return given.value();
    }
    if (given.trouble() == null || !Doctor.misunderstood(given.trouble())) {
      findings.failed(
          CHECK,
          "the connection was accepted, but there was no response: " + given.problem(),
          "Check that this is the gossip port. If it is, the member is overloaded or a firewall drops the traffic.");
      return null;
    }
    return lessThanGiven(given);
  }

  /** Without the label, then without the key, then without both: what is answered is right. */
  private List<RemoteNode> lessThanGiven(Tried<List<RemoteNode>> given) {
    Trouble trouble = given.trouble();
    if (group.labelled() && trouble == Trouble.CLOSED) {
      RemoteOptions unlabelled = options.withLabel("");
      Tried<List<RemoteNode>> bare = ask(unlabelled);
      if (bare.trouble() != Trouble.CLOSED) {
        findings.failed(CHECK, "a label was given, but the cluster has none", "Omit --label.");
        options = unlabelled;
        return bare.done() ? bare.value() : keys(bare);
      }
      findings.failed(
          CHECK,
          "the member closes the connection, both with the given label and without one",
          "The cluster uses a different label, or this is not a gossip port. Check --label.");
      return null;
    }
    return keys(given);
  }

  private List<RemoteNode> keys(Tried<List<RemoteNode>> refused) {
    if (refused.trouble() == Trouble.NOT_ENCRYPTED) {
      findings.failed(
          CHECK,
          "a key was given, but the cluster is not encrypted",
          "Omit --encrypt and --keyring, or enable encryption in the cluster.");
      RemoteOptions clear = options.withKeys(List.of());
      Tried<List<RemoteNode>> bare = ask(clear);
      options = bare.done() ? clear : options;
      return bare.value();
    }
    blame(refused);
    return null;
  }

  private void blame(Tried<?> refused) {
    switch (refused.trouble()) {
      case NO_KEY ->
          findings.failed(
              CHECK,
              "the cluster is encrypted, but no key was given",
              "Pass the cluster key with --encrypt or --keyring.");
      case WRONG_KEY ->
          findings.failed(
              CHECK,
              "the cluster uses a different encryption key",
              "Run 'gossip keys list' on a member to get the current key.");
      case CLOSED ->
          findings.failed(
              CHECK,
              "the member closed the connection without responding: " + refused.problem(),
              "The cluster requires a label, or this is not a gossip port. Pass the label with --label.");
      case REFUSED ->
          findings.failed(
              CHECK,
              "the member rejected the request: " + refused.problem(),
              "See the member's log for details.");
      default ->
          findings.failed(
              CHECK,
              "the server does not speak the gossip protocol: " + refused.problem(),
              "Use the gossip port, not the HTTP port.");
    }
  }

  private String understood() {
    return "key and label match the cluster ("
        + (group.encrypted() ? "encrypted" : "not encrypted")
        + ", "
        + (group.labelled() ? "label " + group.label() : "no label")
        + ")";
  }

  private Tried<List<RemoteNode>> ask(RemoteOptions how) {
    return Tried.of(PeerProbe.create(vertx, how).members(peer));
  }
}
