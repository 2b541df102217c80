package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A map of a document whose values can be changed. The document itself stays as it is. */
public final class YamlCopy {
  private final Map<String, Object> entries = new LinkedHashMap<>();
  private final Map<String, YamlCopy> maps = new HashMap<>(); // never iterated
  private final Map<String, List<YamlCopy>> lists = new HashMap<>(); // never iterated

  /** Copies a map. Anything else gives an empty one. */
  public static YamlCopy of(@Nullable YamlValue map) {
    YamlCopy copy = new YamlCopy();
    if (map != null) {
      copy.entries.putAll(map.peekEntries());
    }
    return copy;
  }

  private YamlCopy() {}

  /** Sets a scalar, or a list or map of data and of values of the document. */
  public YamlCopy put(String key, Object value) {
    entries.put(key, value);
    return this;
  }

  public YamlCopy remove(String... keys) {
    entries.keySet().removeAll(List.of(keys));
    return this;
  }

  /** Sets the value at a path of keys, and adds the maps on the way. */
  public void putAt(List<String> path, Object value) {
    if (path.size() == 1) {
      put(path.get(0), value);
    } else {
      map(path.get(0)).putAt(path.subList(1, path.size()), value);
    }
  }

  /** The text of a scalar; empty if there is none. */
  public String text(String key) {
    Object value = entries.getOrDefault(key, "");
    return value instanceof YamlValue original ? original.textAt() : value.toString();
  }

  /** The map under a key. It is added if necessary, in the place of any other value. */
  public YamlCopy map(String key) {
    entries.putIfAbsent(key, "");
    return maps.computeIfAbsent(key, any -> of(original(key).orElse(null)));
  }

  /** The maps in the list under a key. The list is added if necessary, and can be changed. */
  public List<YamlCopy> list(String key) {
    entries.putIfAbsent(key, "");
    return lists.computeIfAbsent(
        key,
        any ->
            original(key).stream()
                .flatMap(each -> each.itemsAt().stream())
                .map(YamlCopy::of)
                .collect(Collectors.toCollection(ArrayList::new)));
  }

  private Optional<YamlValue> original(String key) {
    return entries.get(key) instanceof YamlValue value ? Optional.of(value) : Optional.empty();
  }

  /** Its content, as {@link YamlPatch} and {@link YamlText#flow} take it. */
  public Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>(entries);
    for (String key : entries.keySet()) {
      if (maps.containsKey(key)) {
        data.put(key, maps.get(key).data());
      } else if (lists.containsKey(key)) {
        data.put(key, lists.get(key).stream().map(YamlCopy::data).toList());
      }
    }
    return data;
  }
}
