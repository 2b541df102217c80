package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.rule.Trend;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One item in the YAML list of a catalog.
 *
 * @param values its scalar keys, which are also variables in its texts
 */
record CatalogItem(YamlValue yaml, Map<String, String> values) {

  private static final String ANY_NAME = ".*";
  private static final String[] AIM_KEYS = {
    "metric",
    "signal",
    "job",
    "part",
    "when",
    "selects",
    "rejects",
    "fallback",
    "growsPerSecond",
    "growsPerRequest",
    "unless",
    "as"
  };

  /** Reads each item of a resource beside a class. */
  static <T> List<T> readAll(
      Class<?> owner, String resource, String[] keys, Function<CatalogItem, T> reader) {
    return BundledYaml.beside(owner, resource)
        .readItems(item -> reader.apply(new CatalogItem(item, scalars(item.fields(keys)))));
  }

  static Map<String, String> scalars(Map<String, YamlValue> fields) {
    Map<String, String> texts = new TreeMap<>();
    for (Map.Entry<String, YamlValue> field : fields.entrySet()) {
      if (field.getValue().isScalar()) {
        texts.put(field.getKey(), field.getValue().text());
      }
    }
    return texts;
  }

  /**
   * One copy of the item for each map in the list at a key, with the values of that map. Without
   * the key, the item itself.
   */
  List<CatalogItem> copiesFor(String key) {
    if (!has(key)) {
      return List.of(this);
    }
    List<CatalogItem> copies = new ArrayList<>();
    for (YamlValue overrides : yaml.itemsAt(key)) {
      Map<String, String> merged = new TreeMap<>(values);
      merged.putAll(scalars(overrides.entries()));
      copies.add(new CatalogItem(yaml, merged));
    }
    return copies;
  }

  boolean has(String key) {
    return yaml.at(key) != null;
  }

  boolean isTrue(String key) {
    return Boolean.parseBoolean(values.get(key));
  }

  String text(String key) {
    return expand(values.getOrDefault(key, "")).strip();
  }

  Optional<String> optional(String key) {
    return Optional.of(text(key)).filter(text -> !text.isEmpty());
  }

  List<String> words(String key) {
    return optional(key).map(text -> List.of(text.split(" ", -1))).orElse(List.of());
  }

  Optional<Long> millis(String key) {
    return optional(key).map(Durations::parse);
  }

  String expand(String text) {
    return CatalogVariables.expand(text, values);
  }

  List<Aim> aims(String key) {
    return yaml.itemsAt(key).stream().map(this::aim).toList();
  }

  private Aim aim(YamlValue aim) {
    Map<String, String> keys = scalars(aim.fields(AIM_KEYS));
    return new Aim(
        expand(keys.getOrDefault("metric", ANY_NAME)),
        keys.getOrDefault("signal", ANY_NAME),
        expand(keys.getOrDefault("job", ANY_NAME)),
        constant(Aim.Part.class, keys.getOrDefault("part", "any")),
        Optional.ofNullable(keys.get("when")).map(name -> constant(Trend.class, name)),
        labels(aim.at("selects")),
        labels(aim.at("rejects")),
        Boolean.parseBoolean(keys.get("fallback")),
        Double.parseDouble(keys.getOrDefault("growsPerSecond", "0")),
        Double.parseDouble(keys.getOrDefault("growsPerRequest", "0")),
        Optional.ofNullable(keys.get("unless")),
        constant(Aim.Form.class, keys.getOrDefault("as", "any")));
  }

  static <E extends Enum<E>> E constant(Class<E> type, String name) {
    return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
  }

  private Map<String, String> labels(@Nullable YamlValue map) {
    Map<String, String> labels = scalars(map == null ? Map.of() : map.entries());
    labels.replaceAll((name, value) -> expand(value));
    return Collections.unmodifiableMap(labels);
  }
}
