package io.gossip.member;

/**
 * The protocol dialect of a cluster. Dialects differ in their delegate versions and in the meaning
 * of metadata.
 */
public enum Dialect {
  /** Serf: metadata holds tags, and user messages are Serf messages. */
  SERF("serf"),
  /** Plain memberlist: metadata and user messages are opaque. */
  MEMBERLIST("memberlist");

  private final String text;

  Dialect(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /**
   * Returns the dialect with the given text form.
   *
   * @throws IllegalArgumentException if the text is not a known dialect
   */
  public static Dialect ofText(String text) {
    for (Dialect dialect : values()) {
      if (dialect.text.equals(text)) {
        return dialect;
      }
    }
    throw new IllegalArgumentException("dialect must be serf or memberlist, was " + text);
  }
}
