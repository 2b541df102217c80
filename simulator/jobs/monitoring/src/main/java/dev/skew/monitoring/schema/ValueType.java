package dev.skew.monitoring.schema;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.AnchoredRegex;
import java.util.List;
import java.util.regex.Pattern;

/** The form that a value must have. */
sealed interface ValueType {
  /** The type in words, as in "must be a list". */
  String description();

  /** Considers only the value itself, and not those inside it. */
  boolean accepts(YamlValue value);

  /** A type without inner values to check, as go-yaml reads it. */
  enum Simple implements ValueType {
    ANY("any value"),
    TEXT("a single value"),
    BOOLEAN("true or false, without quotes"),
    NUMBER("a number, without quotes"),
    COUNT("a number from 0, without quotes"),
    SIZE("a size such as 10MB"),
    DURATION("a duration such as 30s or 1h30m"),
    REGEX("a regular expression in the syntax of RE2");

    private static final Pattern TRUTH =
        Pattern.compile(
            "[yYnN]|[yY]es|YES|[nN]o|NO|[tT]rue|TRUE|[fF]alse|FALSE|[oO]n|ON|[oO]ff|OFF");
    private static final Pattern NUMERAL =
        Pattern.compile(
            "[-+]?(0[xob][\\p{XDigit}_]+|(\\d[\\d_]*+\\.?\\d*+|\\.\\d++)([eE][-+]?\\d+)?)");
    private static final Pattern BYTES = Pattern.compile("[-+]?(0|(?:[\\d.]++(?:[KMGTPE]i?)?B)++)");

    private final String description;

    Simple(String description) {
      this.description = description;
    }

    @Override
    public String description() {
      return description;
    }

    @Override
    public boolean accepts(YamlValue value) {
      String text = value.textAt();
      return switch (this) {
        case ANY -> true;
        case TEXT -> value.isScalar();
        case BOOLEAN -> value.isPlain() && TRUTH.matcher(text).matches();
        case NUMBER -> value.isPlain() && NUMERAL.matcher(text).matches();
        case COUNT -> NUMBER.accepts(value) && !text.startsWith("-");
        case SIZE -> BYTES.matcher(text).matches();
        case DURATION -> parses(() -> Durations.parse(text));
        case REGEX -> value.isScalar() && parses(() -> AnchoredRegex.compile(text, true));
      };
    }

    private static boolean parses(Runnable parser) {
      try {
        parser.run();
        return true;
      } catch (IllegalArgumentException e) {
        return false;
      }
    }
  }

  /** One of some words. */
  record Choice(List<String> words) implements ValueType {
    @Override
    public String description() {
      return "one of " + String.join(", ", words.stream().filter(each -> !each.isEmpty()).toList());
    }

    @Override
    public boolean accepts(YamlValue value) {
      return value.isScalar() && words.contains(value.text());
    }
  }

  /** A list. */
  record ListOf(ValueType item) implements ValueType {
    @Override
    public String description() {
      return "a list";
    }

    @Override
    public boolean accepts(YamlValue value) {
      return value.isList();
    }
  }

  /** A map with any keys. */
  record MapOf(ValueType entry) implements ValueType {
    @Override
    public String description() {
      return "a map";
    }

    @Override
    public boolean accepts(YamlValue value) {
      return value.isMap();
    }
  }

  /** A map with the keys of a {@link Section}. */
  record Named(String section) implements ValueType {
    @Override
    public String description() {
      return "a map";
    }

    @Override
    public boolean accepts(YamlValue value) {
      return value.isMap();
    }
  }
}
