package dev.skew.system.postgres.tools;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts JSON to maps, lists and scalars, and writes those as Python does. */
final class PlainData {
  private PlainData() {}

  /** Keeps the order of keys. */
  static Object of(JsonNode json) {
    if (json.isObject()) {
      Map<String, Object> map = new LinkedHashMap<>();
      json.properties().forEach(each -> map.put(each.getKey(), of(each.getValue())));
      return map;
    }
    if (json.isArray()) {
      List<Object> list = new ArrayList<>();
      json.forEach(each -> list.add(of(each)));
      return list;
    }
    if (json.isNumber()) {
      return json.numberValue();
    }
    if (json.isBoolean()) {
      return json.asBoolean();
    }
    return json.isTextual() ? json.asText() : YamlData.Null.VALUE;
  }

  /** The leaves of nested maps, by their dotted paths. A null is the empty text. */
  static Map<String, String> flatten(String path, Object value) {
    Map<String, String> leaves = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach(
          (key, each) -> leaves.putAll(flatten((path.isEmpty() ? "" : path + ".") + key, each)));
    } else {
      leaves.put(path, value instanceof YamlData.Null ? "" : value.toString());
    }
    return leaves;
  }

  /** Writes a value as PyYAML does: keys are sorted, and lists are not indented. */
  static String yaml(Object value) {
    StringBuilder out = new StringBuilder();
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      new TreeMap<Object, Object>(map)
          .forEach(
              (key, each) -> {
                boolean isMap = each instanceof Map<?, ?> nested && !nested.isEmpty();
                boolean isList = each instanceof List<?> items && !items.isEmpty();
                out.append(yaml(key).strip() + (isMap || isList ? ":\n" : ": "));
                out.append(yaml(each).indent(isMap ? 2 : 0));
              });
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      list.forEach(each -> out.append('-').append(yaml(each).indent(2).substring(1)));
    } else if (value instanceof String text) {
      out.append(text.matches("\\d+[A-Za-z]+|/[\\w/]+") ? text : YamlText.blockValue(text))
          .append('\n');
    } else {
      out.append(YamlText.json(value)).append('\n');
    }
    return out.toString();
  }
}
