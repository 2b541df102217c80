package dev.skew.system.mysql.server;

import dev.skew.world.replica.ServerVariable;
import java.math.BigInteger;
import java.util.Optional;

/** Parses and formats the values of server variables. */
public final class VariableValues {

  /** The largest number that a flag takes. */
  public static final long MAX_COUNT = 999_999_999;

  public static final String SWITCH = "(?i)on|off|true|false|[01]";

  private VariableValues() {}

  /** A value as MySQL stores it. */
  public static String text(ServerVariable variable, long value) {
    if (variable.isSwitch()) {
      return value == 0 ? "OFF" : "ON";
    }
    return value + (variable == ServerVariable.LONG_QUERY_TIME ? ".000000" : "");
  }

  /** MySQL clamps a value that is out of range. */
  public static Optional<Long> parse(ServerVariable variable, String value) {
    if (!value.matches(variable.isSwitch() ? SWITCH : "-?\\d+")) {
      return Optional.empty();
    }
    if (variable.isSwitch()) {
      return Optional.of(isOn(value) ? 1L : 0L);
    }
    return Optional.of(clamp(value, variable.min(), Math.min(variable.max(), MAX_COUNT)));
  }

  public static boolean isOn(String value) {
    return value.matches("(?i)on|true|1");
  }

  public static long clamp(String digits, long min, long max) {
    return new BigInteger(digits)
        .max(BigInteger.valueOf(min))
        .min(BigInteger.valueOf(max))
        .longValue();
  }
}
