package io.gossip.cli.agent;

import io.gossip.cli.common.AgentApi;
import io.gossip.config.Variable;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** One setting of the agent: its name in the file, in the environment and on the command line. */
public enum AgentSetting {
  NAME(Variable.NAME, "--name"),
  BIND(Variable.BIND, "--bind"),
  ADVERTISE(Variable.ADVERTISE, "--advertise"),
  JOIN(Variable.JOIN, "--join"),
  TAGS(Variable.TAGS, "--tag"),
  PROFILE(Variable.PROFILE, "--profile"),
  DIALECT(Variable.DIALECT, "--dialect"),
  DB(Variable.DB, "--db"),
  /** Fields of the storage options, for what has no flag of its own. */
  STORAGE(Variable.STORAGE, null),
  WEB(Variable.WEB, "--web"),
  WEB_ACTIONS(Variable.WEB_ACTIONS, "--web-actions"),
  WEB_USERS(Variable.WEB_USERS, "--web-users"),
  /** Fields of the web options, for what has no flag of its own. */
  WEB_OPTIONS(Variable.WEB_OPTIONS, null),
  LABEL(Variable.LABEL, "--label"),
  ENCRYPT(Variable.ENCRYPT, "--encrypt"),
  KEYRING(Variable.KEYRING, "--keyring"),
  ON_QUERY(Variable.ON_QUERY, "--on-query"),
  /** Fields of the gossip options, for what has no flag of its own. */
  GOSSIP(Variable.GOSSIP, null);

  private final Variable shared;
  private final String flag;

  AgentSetting(Variable shared, String flag) {
    this.shared = shared;
    this.flag = flag;
  }

  static AgentSetting of(Variable variable) {
    return valueOf(variable.name());
  }

  static Optional<AgentSetting> ofKey(String key) {
    return Arrays.stream(values()).filter(setting -> setting.key().equals(key)).findFirst();
  }

  public String key() {
    return shared.key();
  }

  public String flag() {
    return flag;
  }

  public String variable() {
    return shared.variable();
  }

  /** Variables that must not be passed on to other programs. */
  static Set<String> secretVariables() {
    return Set.of(ENCRYPT.variable(), GOSSIP.variable(), AgentApi.PASSWORD);
  }

  /** The rules for its value, which the cluster manager shares. */
  Variable shared() {
    return shared;
  }
}
