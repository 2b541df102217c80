package dev.skew.system.postgres.engine;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Quantities;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The simulated parameters of {@code postgresql.conf}. */
public enum Parameter implements Keyword {
  ARCHIVE_COMMAND(Type.TEXT, "", "pgbackrest --stanza=main archive-push %p", 0, 0),
  ARCHIVE_MODE(Type.BOOL, "", "on", 0, 1),
  ARCHIVE_TIMEOUT(Type.INTEGER, "s", "0", 0, 1_073_741_823),
  AUTOVACUUM(Type.BOOL, "", "on", 0, 1),
  AUTOVACUUM_FREEZE_MAX_AGE(Type.INTEGER, "", "200000000", 100_000, 2e9),
  AUTOVACUUM_NAPTIME(Type.INTEGER, "s", "1min", 1, 2_147_483),
  AUTOVACUUM_VACUUM_SCALE_FACTOR(Type.REAL, "", "0.2", 0, 100),
  AUTOVACUUM_VACUUM_THRESHOLD(Type.INTEGER, "", "50", 0, Integer.MAX_VALUE),
  CHECKPOINT_TIMEOUT(Type.INTEGER, "s", "5min", 30, 86_400),
  DEADLOCK_TIMEOUT(Type.INTEGER, "ms", "1s", 1, Integer.MAX_VALUE),
  DEFAULT_TRANSACTION_READ_ONLY(Type.BOOL, "", "off", 0, 1),
  HOT_STANDBY_FEEDBACK(Type.BOOL, "", "off", 0, 1),
  IDLE_IN_TRANSACTION_SESSION_TIMEOUT(Type.INTEGER, "ms", "0", 0, Integer.MAX_VALUE),
  IDLE_SESSION_TIMEOUT(Type.INTEGER, "ms", "0", 0, Integer.MAX_VALUE),
  LOCK_TIMEOUT(Type.INTEGER, "ms", "0", 0, Integer.MAX_VALUE),
  LOG_LOCK_WAITS(Type.BOOL, "", "on", 0, 1),
  MAX_CONNECTIONS(Type.INTEGER, "", "100", 25, 10_000),
  MAX_LOCKS_PER_TRANSACTION(Type.INTEGER, "", "64", 32, Integer.MAX_VALUE),
  MAX_REPLICATION_SLOTS(Type.INTEGER, "", "10", 4, 1_000),
  MAX_SLOT_WAL_KEEP_SIZE(Type.INTEGER, "MB", "-1", -1, Integer.MAX_VALUE),
  MAX_STANDBY_STREAMING_DELAY(Type.INTEGER, "ms", "30s", -1, Integer.MAX_VALUE),
  MAX_WAL_SIZE(Type.INTEGER, "MB", "1GB", 32, Integer.MAX_VALUE),
  RECOVERY_MIN_APPLY_DELAY(Type.INTEGER, "ms", "0", 0, Integer.MAX_VALUE),
  SHARED_BUFFERS(Type.INTEGER, "8kB", "128MB", 16, 1_073_741_823),
  STATEMENT_TIMEOUT(Type.INTEGER, "ms", "0", 0, Integer.MAX_VALUE),
  SUPERUSER_RESERVED_CONNECTIONS(Type.INTEGER, "", "3", 0, 24),
  SYNCHRONOUS_COMMIT(Type.ENUM, "", "on", 0, 0),
  SYNCHRONOUS_STANDBY_NAMES(Type.TEXT, "", "", 0, 0),
  WAL_KEEP_SIZE(Type.INTEGER, "MB", "128MB", 0, Integer.MAX_VALUE),
  WAL_RECEIVER_TIMEOUT(Type.INTEGER, "ms", "1min", 0, Integer.MAX_VALUE),
  WAL_SENDER_TIMEOUT(Type.INTEGER, "ms", "1min", 0, Integer.MAX_VALUE);

  /** The {@code vartype} of {@code pg_settings}. */
  public enum Type {
    BOOL,
    INTEGER,
    REAL,
    ENUM,
    TEXT
  }

  private static final int MAX_TEXT_LENGTH = 1_000;
  private static final Pattern QUANTITY = Pattern.compile("(-?\\d{1,12}(?:\\.\\d{1,9})?) *(\\w*)");
  private static final List<String> COMMIT_LEVELS =
      List.of("local", "remote_write", "on", "remote_apply");
  private static final List<Map.Entry<String, Double>> TIME_UNITS =
      List.of(
          Map.entry("d", 8.64e13),
          Map.entry("h", 3.6e12),
          Map.entry("min", 6e10),
          Map.entry("s", 1e9),
          Map.entry("ms", 1e6));
  private static final List<Map.Entry<String, Double>> SIZE_UNITS =
      List.of(
          Map.entry("TB", 0x1p40),
          Map.entry("GB", 0x1p30),
          Map.entry("MB", 0x1p20),
          Map.entry("kB", 0x1p10),
          Map.entry("B", 1.0));

  private final Type type;
  private final String unit;
  private final String defaultValue;
  private final double min;
  private final double max;

  Parameter(Type type, String unit, String defaultValue, double min, double max) {
    this.type = type;
    this.unit = unit;
    this.defaultValue = defaultValue;
    this.min = min;
    this.max = max;
  }

  public static Optional<Parameter> named(String name) {
    return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }

  /**
   * The parameter with this name.
   *
   * @throws IllegalArgumentException naming the simulated parameters
   */
  public static Parameter require(String name) {
    List<String> all = Stream.of(values()).map(Parameter::label).toList();
    return named(name)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the parameter %s is not simulated; use one of %s"
                        .formatted(name, String.join(", ", all))));
  }

  public boolean accepts(String text) {
    try {
      parse(text);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Type type() {
    return type;
  }

  /** The unit of a plain number, such as {@code ms}; empty if there is none. */
  public String unit() {
    return unit;
  }

  public String defaultValue() {
    return defaultValue;
  }

  public boolean needsRestart() {
    return isSetByPatroni()
        || this == ARCHIVE_MODE
        || this == AUTOVACUUM_FREEZE_MAX_AGE
        || this == SHARED_BUFFERS
        || this == SUPERUSER_RESERVED_CONNECTIONS;
  }

  /** Whether Patroni passes it on the command line, which overrides {@code ALTER SYSTEM}. */
  public boolean isSetByPatroni() {
    return this == MAX_CONNECTIONS
        || this == MAX_LOCKS_PER_TRANSACTION
        || this == MAX_REPLICATION_SLOTS;
  }

  /** Nanoseconds or bytes per unit. */
  public double scale() {
    return unit.equals("8kB") ? 8192 : factor(unit).orElse(1.0);
  }

  /**
   * Reads a value: a number in its unit, 0 or 1 for a boolean, and 0 for text.
   *
   * @throws IllegalArgumentException with PostgreSQL's message
   */
  public double parse(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    return switch (type) {
      case BOOL -> parseBoolean(word);
      case INTEGER, REAL -> parseNumber(text.strip());
      case ENUM -> {
        if (!COMMIT_LEVELS.contains(word)) {
          throw invalid(text, "; the simulated values are " + String.join(", ", COMMIT_LEVELS));
        }
        yield 0;
      }
      case TEXT -> {
        if (text.length() > MAX_TEXT_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
          throw invalid("...", "; use one line of at most " + MAX_TEXT_LENGTH + " characters");
        }
        if (this == SYNCHRONOUS_STANDBY_NAMES && StandbyNames.parse(text).isEmpty()) {
          throw invalid(text, "; write names, FIRST 1 (a, b) or ANY 1 (*)");
        }
        yield 0;
      }
    };
  }

  /** A valid value as {@code SHOW} prints it. */
  public String show(String text) {
    double value = parse(text);
    return switch (type) {
      case BOOL -> value > 0 ? "on" : "off";
      case ENUM -> text.strip().toLowerCase(Locale.ROOT);
      case TEXT -> text;
      case REAL -> Quantities.number(value);
      case INTEGER ->
          units().stream()
              .filter(each -> value > 0 && value * scale() % each.getValue() == 0)
              .map(each -> (long) (value * scale() / each.getValue()) + each.getKey())
              .findFirst()
              .orElse(Long.toString((long) value));
    };
  }

  private double parseBoolean(String word) {
    return switch (word) {
      case "on", "true", "yes", "1" -> 1;
      case "off", "false", "no", "0" -> 0;
      default ->
          throw new IllegalArgumentException(
              "parameter \"" + label() + "\" requires a Boolean value");
    };
  }

  private double parseNumber(String text) {
    Matcher parts = QUANTITY.matcher(text);
    if (!parts.matches() || (!parts.group(2).isEmpty() && factor(parts.group(2)).isEmpty())) {
      List<String> names = units().stream().map(Map.Entry::getKey).toList();
      throw invalid(text, names.isEmpty() ? "" : "; valid units: " + String.join(", ", names));
    }
    double exact =
        Double.parseDouble(parts.group(1)) * factor(parts.group(2)).orElse(scale()) / scale();
    double value = type == Type.REAL ? exact : Math.rint(exact);
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "%s is outside the valid range for parameter \"%s\" (%s .. %s)"
              .formatted(
                  (Quantities.number(value) + " " + unit).strip(),
                  label(),
                  (long) min,
                  (long) max));
    }
    return value;
  }

  private List<Map.Entry<String, Double>> units() {
    if (unit.isEmpty()) {
      return List.of();
    }
    return unit.endsWith("B") ? SIZE_UNITS : TIME_UNITS;
  }

  private Optional<Double> factor(String name) {
    return units().stream()
        .filter(each -> each.getKey().equals(name))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private IllegalArgumentException invalid(String text, String hint) {
    return new IllegalArgumentException(
        "invalid value for parameter \"%s\": \"%s\"%s".formatted(label(), text, hint));
  }
}
