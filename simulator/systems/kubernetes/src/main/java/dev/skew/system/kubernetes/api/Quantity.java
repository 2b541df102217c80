package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.YamlNodes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Amounts as Kubernetes writes them, such as {@code 250m} and {@code 512Mi}. */
public final class Quantity {
  private static final Pattern SYNTAX =
      Pattern.compile(
          "\\+?([0-9]{1,19}(?:\\.[0-9]{0,9})?|\\.[0-9]{1,9})(m|[kMGTP]|[KMGTP]i|[eE][0-9]{1,2})?");
  private static final String PREFIXES = "KMGTP";
  private static final BigDecimal MAX = BigDecimal.valueOf(1L << 50);

  private Quantity() {}

  /** The amount in thousandths, as for CPUs. */
  public static long parseMillis(String text) {
    return round(parse(text).movePointRight(3));
  }

  /** The amount in whole units, as for bytes. */
  public static long parseUnits(String text) {
    return round(parse(text));
  }

  private static long round(BigDecimal amount) {
    if (amount.compareTo(MAX) > 0) {
      throw new IllegalArgumentException("must be a smaller quantity");
    }
    return amount.setScale(0, RoundingMode.CEILING).longValueExact();
  }

  private static BigDecimal parse(String text) {
    Matcher match = SYNTAX.matcher(text);
    if (!match.matches()) {
      throw new IllegalArgumentException(
          "must be a quantity such as 250m, 2 or 512Mi, got " + YamlNodes.shorten(text));
    }
    BigDecimal number = new BigDecimal(match.group(1));
    String suffix = match.group(2);
    if (suffix == null || suffix.equals("m")) {
      return suffix == null ? number : number.movePointLeft(3);
    }
    int power = PREFIXES.indexOf(Character.toUpperCase(suffix.charAt(0))) + 1;
    return power == 0
        ? number.scaleByPowerOfTen(Integer.parseInt(suffix.substring(1)))
        : number.multiply(BigDecimal.valueOf(suffix.endsWith("i") ? 1024 : 1000).pow(power));
  }

  public static String cpu(long millis) {
    return millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m";
  }

  /** Formats bytes with the largest suffix that loses nothing. */
  public static String bytes(long bytes) {
    int base =
        bytes % 1024 == 0 && (bytes % (1 << 20) == 0 || bytes % 1_000_000 != 0) ? 1024 : 1000;
    long number = bytes;
    int power = 0;
    while (number != 0 && number % base == 0 && power < PREFIXES.length()) {
      number /= base;
      power++;
    }
    if (power == 0) {
      return Long.toString(number);
    }
    return base == 1024
        ? number + PREFIXES.substring(power - 1, power) + "i"
        : number + "kMGTP".substring(power - 1, power);
  }
}
