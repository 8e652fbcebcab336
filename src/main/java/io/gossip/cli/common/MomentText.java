package io.gossip.cli.common;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads a moment: an ISO instant, epoch milliseconds, or how long ago it was, such as {@code 10m}.
 * Ten digits are seconds, as {@code date +%s} prints them.
 */
public final class MomentText implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    if (text.matches("\\d{10,18}")) {
      long number = Long.parseLong(text);
      return text.length() == 10 ? number * 1_000 : number;
    }
    try {
      return Instant.parse(text).toEpochMilli();
    } catch (DateTimeParseException e) {
      return ago(text);
    }
  }

  private static long ago(String text) {
    try {
      return System.currentTimeMillis() - new DurationText().convert(text).toMillis();
    } catch (TypeConversionException e) {
      throw new TypeConversionException(
          "must be a timestamp such as 2026-01-31T12:00:00Z or 1767225600000, or an age such as"
              + " 10m, was \""
              + text
              + "\"");
    }
  }
}
