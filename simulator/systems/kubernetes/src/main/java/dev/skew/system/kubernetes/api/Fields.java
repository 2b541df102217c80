package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in a manifest. Its accessors throw {@link InvalidDataException} for invalid values.
 */
record Fields(@Nullable Object value, List<Object> path) {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]*[a-z0-9])?");
  private static final int MAX_NAME_LENGTH = 63;
  private static final int MAX_SECONDS = 366 * 86_400;

  Fields at(String... keys) {
    Fields field = this;
    for (String key : keys) {
      field = new Fields(field.map().get(key), YamlData.append(field.path, key));
    }
    return field;
  }

  boolean isPresent() {
    return value != null;
  }

  Fields required() {
    if (value == null || value.equals("")) {
      throw invalid("is required");
    }
    return this;
  }

  <T> Optional<T> ifPresent(Function<Fields, T> reader) {
    return value == null ? Optional.empty() : Optional.of(reader.apply(this));
  }

  InvalidDataException invalid(String problem) {
    return new InvalidDataException(path, problem);
  }

  InvalidDataException expected(String what) {
    String found = describeValue();
    boolean isQuoted = value instanceof String && found.matches("-?[1-9][0-9]{0,17}|0|true|false");
    return invalid(
        "must be "
            + what
            + ", got "
            + (isQuoted ? "the text \"" + found + "\"" : YamlNodes.shorten(found)));
  }

  private String describeValue() {
    if (value instanceof Map<?, ?>) {
      return "a map";
    }
    return value instanceof List<?> ? "a list" : String.valueOf(value);
  }

  @SuppressWarnings("unchecked") // all maps of manifests have text keys
  Map<String, Object> map() {
    if (value != null && !(value instanceof Map<?, ?>)) {
      throw expected("a map");
    }
    return value == null ? Map.of() : (Map<String, Object>) value;
  }

  List<Fields> items() {
    if (value != null && !(value instanceof List<?>)) {
      throw expected("a list");
    }
    List<Fields> items = new ArrayList<>();
    for (Object item : value == null ? List.of() : (List<?>) value) {
      items.add(new Fields(item, YamlData.append(path, items.size())));
    }
    return items;
  }

  <T> List<T> list(Function<Fields, T> reader) {
    return items().stream().map(reader).toList();
  }

  /** Any scalar as text; empty if it is absent. */
  String text() {
    if (value instanceof Map<?, ?> || value instanceof List<?>) {
      throw expected("text");
    }
    return value == null ? "" : value.toString();
  }

  String name() {
    String name = required().text();
    if (name.length() > MAX_NAME_LENGTH || !NAME.matcher(name).matches()) {
      throw expected("a name of up to 63 lowercase letters, digits, hyphens and dots");
    }
    return name;
  }

  Map<String, String> texts() {
    if (map().isEmpty()) {
      return Map.of();
    }
    Map<String, String> texts = new TreeMap<>();
    map().keySet().forEach(key -> texts.put(key, at(key).text()));
    return Collections.unmodifiableMap(texts);
  }

  /** One of some words; the first if it is absent. */
  String choice(String... words) {
    if (value != null && !List.of(words).contains(text())) {
      throw expected(String.join(" or ", words));
    }
    return value == null ? words[0] : text();
  }

  boolean flag() {
    if (value != null && !(value instanceof Boolean)) {
      throw expected("true or false");
    }
    return value != null && (Boolean) value;
  }

  /** An integer in a range; the minimum if it is absent. */
  int count(int min, int max) {
    if (value == null) {
      return min;
    }
    if (!(value instanceof Long number) || number < min || number > max) {
      throw expected("an integer from %d to %d".formatted(min, max));
    }
    return number.intValue();
  }

  /** A number of seconds, in nanoseconds; the minimum if it is absent. */
  long nanos(int minSeconds) {
    return count(minSeconds, MAX_SECONDS) * SimTime.SECOND;
  }

  OptionalLong optionalNanos() {
    return value == null ? OptionalLong.empty() : OptionalLong.of(nanos(0));
  }

  long millis() {
    return value == null ? 0 : parsed(Quantity::parseMillis);
  }

  long units() {
    return value == null ? 0 : parsed(Quantity::parseUnits);
  }

  <T> T parsed(Function<String, T> parser) {
    String text = text();
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }
}
