package io.gossip.integration.cluster;

import java.io.ObjectInputFilter;

/** Allows the {@code Serializable} classes that tests put into maps, as an application must. */
final class StoredClasses {
  private StoredClasses() {}

  /** A JVM's filter can be set only once. This one rejects nothing, so other tests can share it. */
  static synchronized void allow() {
    if (ObjectInputFilter.Config.getSerialFilter() == null) {
      ObjectInputFilter.Config.setSerialFilter(
          ObjectInputFilter.Config.createFilter(
              "io.vertx.tests.shareddata.*;" + SharedDataContractTest.class.getName() + "$*"));
    }
  }
}
