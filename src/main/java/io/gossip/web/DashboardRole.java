package io.gossip.web;

import io.gossip.web.auth.Role;

/** What a user of the application may do in a mounted dashboard. */
public enum DashboardRole {
  /** Can view everything except the cluster keys, the audit log and the keys of keyed services. */
  READER(Role.READER),
  /** Can also change the member, send events and queries, and view all but the cluster keys. */
  OPERATOR(Role.OPERATOR),
  /** Can also manage cluster keys, remove members, and recover or download the shared data. */
  ADMIN(Role.ADMIN);

  private final Role permissions;

  DashboardRole(Role permissions) {
    this.permissions = permissions;
  }

  Role permissions() {
    return permissions;
  }
}
