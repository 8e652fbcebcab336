package io.gossip.core.state;

/** What all holdings of one peer take together. */
final class Tally {
  /** Of values and their keys. */
  long bytes;

  /** Tombstones included. */
  int keys;

  /** Keys that have a value. */
  int values;
}
