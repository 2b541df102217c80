package dev.skew.alerts.change;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The units of time that a text can name, largest first. */
enum TimeUnitName {
  WEEK("w", "wk", 604_800),
  DAY("d", "day", 86_400),
  HOUR("h", "hr", 3_600),
  MINUTE("m", "min", 60),
  SECOND("s", "sec", 1),
  MILLISECOND("ms", "msec", 0.001);

  private final String symbol;
  private final String abbreviation;
  private final double seconds;

  TimeUnitName(String symbol, String abbreviation, double seconds) {
    this.symbol = symbol;
    this.abbreviation = abbreviation;
    this.seconds = seconds;
  }

  /** A capital letter alone is no time: {@code 5M} is five million. */
  static Optional<TimeUnitName> of(String text) {
    String singular = text.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
    return Stream.of(values())
        .filter(
            each ->
                text.equals(each.symbol)
                    || singular.equals(each.abbreviation)
                    || singular.equals(each.word()))
        .findFirst();
  }

  double seconds() {
    return seconds;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** This unit for an amount, in the style in which a text has spelled another. */
  String spelledLike(String text, BigDecimal amount) {
    TimeUnitName written = of(text).orElseThrow();
    if (text.equals(written.symbol)) {
      return symbol;
    }
    String singular = text.replaceFirst("[sS]$", "");
    boolean isWord = singular.equalsIgnoreCase(written.word());
    String name;
    if (written == this) {
      name = singular;
    } else if (isWord) {
      name = word();
    } else {
      name = abbreviation;
    }
    boolean takesPlural = isWord || !singular.equals(text);
    return takesPlural && amount.compareTo(BigDecimal.ONE) != 0 ? name + "s" : name;
  }
}
