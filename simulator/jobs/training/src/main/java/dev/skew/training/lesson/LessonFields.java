package dev.skew.training.lesson;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.runbook.ConditionReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entries of one map in a lesson file. Accessors report a problem instead of throwing. */
record LessonFields(YamlValue map, Map<String, YamlValue> entries) {

  private static final int MAX_TEXT_LENGTH = 4_000;

  static LessonFields of(YamlValue map, String... keys) {
    return new LessonFields(map, map.fields(keys));
  }

  Optional<YamlValue> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  List<YamlValue> items(String key) {
    return get(key).map(YamlValue::items).orElse(List.of());
  }

  /** Returns an empty string if the key is absent. */
  String text(String key) {
    String text = get(key).map(YamlValue::text).orElse("").strip();
    if (text.length() > MAX_TEXT_LENGTH) {
      reject(key, "is longer than %d characters; divide it among steps".formatted(MAX_TEXT_LENGTH));
    }
    return text;
  }

  String required(String key, String meaning) {
    String text = text(key);
    if (text.isEmpty()) {
      map.reject("requires " + key + ": " + meaning);
    }
    return text;
  }

  /** A query that returns an instant vector. */
  Optional<Expr> query(String key) {
    return get(key).map(new ConditionReader()::query);
  }

  void reject(String key, String message) {
    get(key).orElse(map).reject(message);
  }
}
