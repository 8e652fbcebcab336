package io.gossip.bench;

/** What {@link WebBench} measures. */
enum WebRow {
  READ_1K(48, 1_000),
  CHANGE_1K(48, 1_000),
  READ_50K(48, 50_000),
  CHANGE_50K(48, 50_000),
  INCREMENT(192, 0),
  LOCK_1(1, 0),
  LOCK_12(12, 0),
  LOCK_120(120, 0);

  /** In the whole cluster. */
  final int callers;

  /** 0 for a row without HTTP. */
  final int sessionBytes;

  WebRow(int callers, int sessionBytes) {
    this.callers = callers;
    this.sessionBytes = sessionBytes;
  }

  boolean isLock() {
    return name().startsWith("LOCK");
  }

  boolean changes() {
    return name().startsWith("CHANGE");
  }
}
