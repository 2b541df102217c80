package dev.skew.kernel.text;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A YAML mapping that is being written. A string is quoted if it would otherwise be read as
 * anything but the same string.
 *
 * @param <T> the implementing type
 */
public abstract sealed class YamlEntries<T> permits YamlWriter, YamlBlock, YamlFlow {

  abstract T add(String key, String source);

  String scalar(String text) {
    return YamlText.scalar(text);
  }

  public T put(String key, String text) {
    return add(key, scalar(text));
  }

  public T put(String key, long number) {
    return add(key, String.valueOf(number));
  }

  public T put(String key, BigDecimal number) {
    return add(key, number.toPlainString());
  }

  public T put(String key, boolean value) {
    return add(key, String.valueOf(value));
  }

  public T put(String key, Instant time) {
    return add(key, time.toString());
  }

  public T put(String key, YamlFlow mapping) {
    return add(key, mapping.toString());
  }

  /** A string in double quotes, whether or not it needs them. */
  public T quoted(String key, String text) {
    return add(key, YamlText.json(text));
  }

  /** A string in single quotes, unless it needs escape sequences. */
  public T singleQuoted(String key, String text) {
    return add(key, YamlText.quoted(text));
  }

  /** A mapping of strings in JSON syntax. */
  public T quoted(String key, Map<String, String> mapping) {
    return add(key, YamlText.json(mapping));
  }

  /** A list on one line, as in {@code [east, west]}. */
  public T list(String key, List<String> items) {
    return add(
        key, items.stream().map(YamlFlow::flowScalar).collect(Collectors.joining(", ", "[", "]")));
  }

  public T list(String key, YamlFlow... items) {
    return add(key, Arrays.toString(items));
  }
}
