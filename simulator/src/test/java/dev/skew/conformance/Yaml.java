package dev.skew.conformance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** YAML documents as plain maps and lists. */
final class Yaml {

  private Yaml() {}

  static Object parse(String text) {
    return new Load(LoadSettings.builder().build()).loadFromString(text);
  }

  static String write(Object document) {
    return new Dump(DumpSettings.builder().setDereferenceAliases(true).build())
        .dumpToString(document);
  }

  static List<?> list(Object mapping, String key) {
    return (List<?>) map(mapping).getOrDefault(key, List.of());
  }

  /** A modifiable copy. */
  static Map<String, Object> map(Object mapping) {
    Map<String, Object> copy = new LinkedHashMap<>();
    ((Map<?, ?>) mapping).forEach((key, value) -> copy.put(key.toString(), value));
    return copy;
  }
}
