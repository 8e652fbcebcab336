package io.gossip.stack;

/** How an acknowledged write has ended. */
enum Fate {
  SERVED,
  /** It is not served, but a node still has it, and health has a critical finding. */
  REPORTED,
  LOST,

  // The cases of "When acknowledged writes can be lost" in the manual
  LAST_COPY_DESTROYED,
  IN_MEMORY_MERGE,
  UNWITNESSED_ROLLBACK,

  // What a cart that is saved on release can lose
  UNSAVED_AT_KILL,
  STORE_DOWN_AT_RELEASE,
  UNRELATED_TOKEN,
  INSTANCE_CUT_OFF;

  boolean excused() {
    return this != SERVED && this != REPORTED && this != LOST;
  }
}
