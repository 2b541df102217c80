package dev.skew.system.kubernetes.api;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of one type in manifests, as {@code fields.txt} lists them. */
final class Schema {
  private static final Pattern FIELD =
      Pattern.compile("([!~])?([\\w.-]+)(?::(\\[)?(\\w+)(?:@(\\w+))?]?)?(?:=(.+))?");
  private static final Map<String, Schema> TYPES = load();
  private static final Schema ANY = new Schema();
  private static final String NOT_SIMULATED = "is not simulated; remove it";

  private final Map<String, Field> fields = new LinkedHashMap<>();

  private record Field(
      boolean isRefused,
      boolean isIgnored,
      boolean isList,
      String type,
      String mergeKey,
      @Nullable Object standard) {}

  private static Map<String, Schema> load() {
    Map<String, Schema> types = new HashMap<>(); // never iterated
    String text =
        BundledText.read(Schema.class, "fields.txt")
            .replaceAll("(?m)^#.*$", "")
            .replaceAll("\\R +", " ");
    for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
      List<String> words = List.of(line.split(" +"));
      Schema type = new Schema();
      types.put(words.get(0), type);
      if (ObjectKind.titles().contains(words.get(0))) {
        type.fields.putAll(Objects.requireNonNull(types.get("Object")).fields);
      }
      words.stream().skip(1).forEach(type::add);
    }
    return types;
  }

  private void add(String word) {
    Matcher match = FIELD.matcher(word);
    check(match.matches(), "invalid field %s", word);
    fields.put(
        match.group(2),
        new Field(
            "!".equals(match.group(1)),
            "~".equals(match.group(1)),
            match.group(3) != null,
            Objects.requireNonNullElse(match.group(4), ""),
            Objects.requireNonNullElse(match.group(5), ""),
            match.group(6) == null ? null : YamlData.parse(match.group(6))));
  }

  static Schema of(ObjectKind kind) {
    return Objects.requireNonNull(TYPES.get(kind.title()));
  }

  /** The type of a field, or of its items. */
  Schema child(String key) {
    return fields.containsKey(key) ? TYPES.getOrDefault(fields.get(key).type(), ANY) : ANY;
  }

  /** The field by which the items of a list are merged; empty if a patch replaces the list. */
  String mergeKey(String key) {
    return fields.containsKey(key) ? fields.get(key).mergeKey() : "";
  }

  /** Rejects the fields that are not listed, in an object that has no misspelled ones. */
  void requireListed(Fields object) {
    for (String key : object.map().keySet()) {
      Fields value = object.at(key);
      Field field = fields.get(key);
      if (field == null) {
        throw value.invalid(NOT_SIMULATED);
      }
      if (!field.type().isEmpty() && value.value() != YamlData.Null.VALUE) {
        (field.isList() ? value.items() : List.of(value)).forEach(child(key)::requireListed);
      }
    }
  }

  /** The names of the fields in a normalized object that are set and not simulated. */
  Stream<String> ignored(Fields object) {
    return fields.entrySet().stream()
        .filter(each -> object.at(each.getKey()).isPresent())
        .flatMap(each -> ignored(each.getKey(), each.getValue(), object.at(each.getKey())));
  }

  private Stream<String> ignored(String key, Field field, Fields value) {
    if (field.isIgnored()) {
      boolean isUnset =
          Objects.equals(value.value(), field.standard()) || Objects.equals(value.value(), false);
      return isUnset ? Stream.empty() : Stream.of(key);
    }
    return (field.isList() ? value.items() : List.of(value)).stream().flatMap(child(key)::ignored);
  }

  /** Rejects unknown fields, drops nulls and adds defaults. */
  Map<String, Object> normalize(Fields object) {
    Map<String, Object> result = new TreeMap<>();
    for (String key : object.map().keySet()) {
      Fields value = object.at(key);
      Field field = fields.get(key);
      if (field == null) {
        throw value.invalid("unknown field" + Suggestions.hint(key, accepted()));
      }
      if (value.value() == YamlData.Null.VALUE || List.of().equals(value.value())) {
        continue;
      }
      if (field.isRefused()) {
        throw value.invalid(NOT_SIMULATED);
      }
      result.put(key, normalize(key, field, value));
    }
    fields.forEach(
        (key, field) -> {
          if (field.standard() != null && !result.containsKey(key)) {
            result.put(key, normalize(key, field, new Fields(field.standard(), object.path())));
          }
        });
    if (result.containsKey("rollingUpdate") && !"RollingUpdate".equals(result.get("type"))) {
      result.remove("rollingUpdate");
    }
    return result;
  }

  private Object normalize(String key, Field field, Fields value) {
    if (field.type().isEmpty()) {
      return withoutNulls(Objects.requireNonNull(value.value()));
    }
    return field.isList() ? value.list(child(key)::normalize) : child(key).normalize(value);
  }

  private static Object withoutNulls(Object value) {
    if (value instanceof Map<?, ?>) {
      Map<String, Object> map = Trees.copy(value);
      map.values().removeIf(YamlData.Null.class::isInstance);
      map.replaceAll((key, item) -> withoutNulls(item));
      return map;
    }
    return value instanceof List<?> list
        ? list.stream()
            .filter(item -> item != YamlData.Null.VALUE)
            .map(Schema::withoutNulls)
            .toList()
        : value;
  }

  private List<String> accepted() {
    return fields.entrySet().stream()
        .filter(each -> !each.getValue().isRefused())
        .map(Map.Entry::getKey)
        .toList();
  }
}
