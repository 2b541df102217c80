package dev.skew.kernel.text;

import java.util.List;
import java.util.Map;

/** Reads the optional keys in a result of {@link YamlValue#fields}. An absent value is empty. */
public final class YamlFields {
  private YamlFields() {}

  public static String text(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    return value == null ? "" : value.text();
  }

  public static List<YamlValue> items(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    return value == null ? List.of() : value.items();
  }

  public static List<String> texts(Map<String, YamlValue> fields, String key) {
    return items(fields, key).stream().map(YamlValue::text).toList();
  }

  public static Map<String, YamlValue> entries(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    return value == null ? Map.of() : value.entries();
  }

  /** Reports a problem at the value of a key, if it has one. */
  public static void reject(Map<String, YamlValue> fields, String key, String message) {
    YamlValue value = fields.get(key);
    if (value != null) {
      value.reject(message);
    }
  }
}
