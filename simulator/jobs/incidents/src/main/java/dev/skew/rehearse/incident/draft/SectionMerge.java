package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Joins the sections of scenarios. Maps are merged by key, and the items of lists by what they
 * describe, such as the same service or edge. Any other later value replaces the earlier one.
 */
final class SectionMerge {

  /** Two items of a list are the same if they agree in these keys. */
  private static final List<String> IDENTITY =
      List.of("name", "role", "service", "from", "to", "kind");

  private SectionMerge() {}

  static String of(List<String> documents) {
    List<YamlValue> roots = documents.stream().map(text -> YamlValue.ofValid("", text)).toList();
    return YamlText.compact(mergedMap(roots));
  }

  private static Object merged(List<YamlValue> versions) {
    YamlValue last = versions.get(versions.size() - 1);
    if (last.isMap()) {
      return mergedMap(versions);
    }
    if (!last.isList()) {
      return YamlData.of(last);
    }
    return last.items().stream().anyMatch(YamlValue::isMap)
        ? mergedItems(versions)
        : last.items().stream().map(YamlValue::text).toList();
  }

  private static Map<String, Object> mergedMap(List<YamlValue> maps) {
    Map<String, List<YamlValue>> versions = new LinkedHashMap<>();
    for (YamlValue map : maps) {
      map.peekEntries()
          .forEach(
              (key, value) -> versions.computeIfAbsent(key, any -> new ArrayList<>()).add(value));
    }
    Map<String, Object> merged = new LinkedHashMap<>();
    versions.forEach((key, values) -> merged.put(key, merged(values)));
    return merged;
  }

  private static List<Object> mergedItems(List<YamlValue> lists) {
    Map<List<String>, List<YamlValue>> versions =
        lists.stream()
            .flatMap(list -> list.items().stream())
            .collect(
                Collectors.groupingBy(
                    SectionMerge::identity, LinkedHashMap::new, Collectors.toList()));
    return versions.values().stream().map(SectionMerge::merged).toList();
  }

  /** A name alone is the short form of a call to it. */
  private static List<String> identity(YamlValue item) {
    return IDENTITY.stream()
        .map(key -> item.isScalar() && key.equals("to") ? item.text() : item.textAt(key))
        .toList();
  }
}
