package io.gossip.client;

/** The options of services on members without shared data. */
public final class NotExclusive {
  private NotExclusive() {}

  public static KeyedOptions keyed() {
    return new KeyedOptions().setExclusive(false);
  }

  public static SingletonOptions singleton() {
    return new SingletonOptions().setExclusive(false);
  }
}
