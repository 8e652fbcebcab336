package io.gossip.cli.common;

import io.gossip.member.Dialect;
import io.gossip.node.GossipOptions;
import io.gossip.remote.RemoteMembers;
import io.gossip.remote.RemoteOptions;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** What the members of a group have agreed on, for whoever asks them from outside. */
public final class GroupFlags {
  @Option(
      names = "--encrypt",
      paramLabel = "BASE64",
      defaultValue = "${env:GOSSIP_ENCRYPT}",
      description = "Cluster key. Can also be set with GOSSIP_ENCRYPT.")
  private String encrypt;

  @Option(
      names = "--keyring",
      converter = HomePath.class,
      paramLabel = "FILE",
      defaultValue = "${env:GOSSIP_KEYRING}",
      description =
          "Keyring file: a JSON array of keys, with the primary key first. Any of them"
              + " can decrypt the response. Can also be set with GOSSIP_KEYRING.")
  private Path keyring;

  @Option(
      names = "--label",
      paramLabel = "LABEL",
      defaultValue = "${env:GOSSIP_LABEL}",
      description = "Cluster label. Can also be set with GOSSIP_LABEL.")
  private String label;

  @Option(
      names = "--dialect",
      paramLabel = "DIALECT",
      description =
          "Fail unless all members use this dialect: serf or memberlist (default: accept both).")
  private String dialect;

  /** The exchange as this group expects it. */
  public RemoteOptions applyTo(RemoteOptions options) {
    if (dialect != null && !List.of("serf", "memberlist").contains(dialect)) {
      throw new WrongUsage("--dialect must be one of serf, memberlist, was " + dialect);
    }
    try {
      RemoteOptions labelled = label == null ? options : options.withLabel(label);
      return labelled.withKeys(keys());
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("--encrypt, --keyring or --label: " + e.getMessage());
    }
  }

  public boolean encrypted() {
    return hasKeyFlag() || keyring != null;
  }

  /** A command may share the variable of an agent that runs without a key. */
  private boolean hasKeyFlag() {
    return encrypt != null && !encrypt.equals(GossipOptions.NO_ENCRYPTION);
  }

  public boolean labelled() {
    return label != null && !label.isEmpty();
  }

  public String label() {
    return label;
  }

  /** Members of another dialect are another group than the one that was meant. */
  public void check(RemoteMembers list) throws CommandFailed {
    for (var member : list.members()) {
      if (dialect != null && member.dialect() != Dialect.ofText(dialect)) {
        throw new CommandFailed(
            member.name() + " uses the " + member.dialect().text() + " dialect, not " + dialect);
      }
    }
  }

  /** That of the flag first, then those of the file. */
  private List<String> keys() {
    List<String> keys = new ArrayList<>();
    if (hasKeyFlag()) {
      keys.add(encrypt);
    }
    if (keyring != null) {
      keys.addAll(read(keyring));
    }
    return keys;
  }

  private static List<String> read(Path file) {
    JsonArray keys = JsonFile.array("--keyring", file);
    if (keys.isEmpty() || !keys.stream().allMatch(String.class::isInstance)) {
      throw new WrongUsage("--keyring " + file + " must be a JSON array of Base64-encoded keys");
    }
    return keys.stream().map(String.class::cast).toList();
  }
}
