package dev.skew.kernel.text;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * A YAML mapping that is being written. A string is quoted if it would otherwise be read as
 * anything but the same string.
 *
 * @param <T> the implementing type
 */
public abstract sealed class YamlEntries<T> permits YamlWriter, YamlFlow {

  abstract T add(String key, String source);

  abstract String scalar(String text);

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
}
