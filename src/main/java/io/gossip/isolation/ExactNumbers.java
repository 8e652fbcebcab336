package io.gossip.isolation;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.io.Serial;
import java.math.BigDecimal;

/**
 * A parser for values that are written again, which must not change their digits. A fraction is a
 * {@link Double} if that is written the same way, and otherwise a {@link Literal}.
 */
public final class ExactNumbers extends JsonParserDelegate {
  /** A number that the library writes as it was read, whatever the application's mapper does. */
  static final class Literal extends BigDecimal {
    @Serial private static final long serialVersionUID = 1;

    private final String text;

    Literal(String text) {
      super(text);
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  public ExactNumbers(JsonParser parser) {
    super(parser);
  }

  @Override
  public Number getNumberValue() throws IOException {
    Number number = super.getNumberValue();
    // Callers recognize an overflow by its infinite value.
    if (!(number instanceof Double rounded)
        || rounded.isInfinite()
        || rounded.toString().equals(getText())) {
      return number;
    }
    try {
      return new Literal(getText());
    } catch (NumberFormatException exponentTooSmall) {
      return rounded;
    }
  }
}
