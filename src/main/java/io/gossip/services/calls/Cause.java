package io.gossip.services.calls;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a call failed. No part of it is ever cut off in mid-sentence, because the end of a message
 * may warn of data loss.
 *
 * @param text what other members may be told
 * @param detail the exception's message, which may quote a key or value and is only for the log
 */
public record Cause(String text, String detail) {
  /** The library's own messages are shorter. A longer one stays in the log. */
  static final int MAX_TEXT_CHARS = 2_000;

  private static final int MAX_DEPTH = 8;
  private static final Pattern CREDENTIALS =
      Pattern.compile("(?i)(?<=://)[^/\\s]*(?=@)|(?<=(?:password|secret|token)[=:]) ?[^\\s&;,]+");

  /** A cause in the library's own words. */
  public static Cause of(String text) {
    return new Cause(text, "");
  }

  /** The failure of a call that carries users' data. Only known messages are sure to quote none. */
  public static Cause of(Throwable failure) {
    Throwable known = failure;
    for (int depth = 0; known != null && !quotesNoData(known); depth++) {
      known = depth < MAX_DEPTH ? known.getCause() : null;
    }
    return new Cause(
        orType(known == null ? null : known.getMessage(), failure),
        String.valueOf(failure.getMessage()));
  }

  /** The failure of a call that carries no data, so that only credentials must be hidden. */
  public static Cause ofMessage(Throwable failure) {
    return new Cause(orType(failure.getMessage(), failure), String.valueOf(failure.getMessage()));
  }

  /** Subclasses of IOException include the errors of parsers, which quote their input. */
  private static boolean quotesNoData(Throwable failure) {
    return failure instanceof TimeoutException
        || failure instanceof RejectedExecutionException
        || failure instanceof SocketException
        || failure instanceof UnknownHostException
        || failure instanceof InterruptedIOException
        || failure.getClass() == IOException.class;
  }

  private static String orType(@Nullable String message, Throwable failure) {
    return message == null || message.length() > MAX_TEXT_CHARS
        ? failure.getClass().getName()
        : CREDENTIALS.matcher(message).replaceAll("…");
  }

  /** Replaces the key of the call wherever it stands as a word of its own. */
  public Cause without(String key) {
    if (key.isEmpty() || !text.contains(key)) {
      return this;
    }
    String word = "(?<![\\p{Alnum}])" + Pattern.quote(key) + "(?![\\p{Alnum}])";
    return new Cause(text.replaceAll(word, "…"), detail);
  }
}
