package dev.skew.incidents.analysis;

import dev.skew.incidents.document.DrillScenarios;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A change that a postmortem proposes, as one line. {@code action-items.yaml} has its kinds. */
record ActionItem(String text, String edits) {

  static final List<Map<?, ?>> KINDS =
      maps(DrillScenarios.parse(BundledText.read(ActionItem.class, "action-items.yaml")));

  static ActionItem of(@Nullable String line) {
    String text = line == null ? "" : line.strip();
    return parse(text)
        .orElseThrow(
            () ->
                new BadInputException(
                    "'%s' is not an action item; use one of %s"
                        .formatted(text, KINDS.stream().map(kind -> kind.get("form")).toList())));
  }

  /** Empty if the text has the form of no kind. */
  static Optional<ActionItem> parse(String text) {
    for (Map<?, ?> kind : KINDS) {
      if (text.length() <= 1_000 && text.matches((String) kind.get("pattern"))) {
        return Optional.of(new ActionItem(text, String.valueOf(kind.get("edits"))));
      }
    }
    return Optional.empty();
  }

  /** The expression of a new alert, and its duration; empty for another item. */
  List<String> alert() {
    return text.startsWith("alert ")
        ? List.of((text.substring(6) + " for 0s").split(" for (?=\\w+( for 0s)?$)", -1))
        : List.of();
  }

  /** The dependencies of a service are its data stores, or if it has none, all that it calls. */
  Map<?, ?> applyTo(Map<?, ?> scenario, CallGraph graph) {
    String[] words = (text + "=").split("[ =]", -1);
    String service = words[1].split(":", -1)[0];
    List<String> all =
        graph.edges().stream().filter(e -> e.from().equals(service)).map(e -> e.to()).toList();
    List<String> stores = all.stream().filter(to -> !graph.serviceNames().contains(to)).toList();
    List<String> called = stores.isEmpty() ? all : stores;
    String edge = words[1].contains(":") ? words[1] : service + ":" + String.join("", called);
    if (edits.contains("${edge}") && !graph.edgeNames().contains(edge)) {
      throw new UntestableItemException("name one of the calls " + graph.edgeNames());
    }
    String filled =
        edits
            .replace("${edge}", edge)
            .replace("${dependencies}", String.join(", ", called))
            .replace("${service}", service)
            .replace("${parameter}", words[1])
            .replace("${value}", words[2])
            .replace("${item}", YamlText.json(text));
    for (Map<?, ?> edit : maps(DrillScenarios.parse(filled))) {
      if (merge(scenario, edit) instanceof Map<?, ?> edited) {
        if (edit.get("refusal") instanceof String reason) {
          throw new UntestableItemException(reason);
        }
        return edited;
      }
    }
    throw new IllegalStateException("no edit fits: " + text);
  }

  /** A changed copy; null if the edit does not fit. */
  private static @Nullable Object merge(@Nullable Object old, Object edit) {
    if (edit instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> copy =
          new LinkedHashMap<>(old instanceof Map<?, ?> given ? given : Map.of());
      map.forEach((key, value) -> copy.put(key, merge(copy.get(key), value)));
      return map.keySet().stream().anyMatch(key -> copy.get(key) == null) ? null : copy;
    }
    if (maps(edit).isEmpty()) {
      return edit instanceof String text ? text.replace("${old}", String.valueOf(old)) : edit;
    }
    List<@Nullable Object> copy = new ArrayList<>(maps(old));
    for (Map<?, ?> element : maps(edit)) {
      Map<?, ?> change = new LinkedHashMap<>(element);
      Object where = change.remove("where");
      if (where == null) {
        copy.add(element);
      } else if (matches(copy, where)) {
        copy.replaceAll(each -> matches(each, where) ? merge(each, change) : each);
      } else {
        return null;
      }
    }
    return copy.stream().anyMatch(Objects::isNull) ? null : copy;
  }

  private static boolean matches(@Nullable Object value, Object where) {
    if (value instanceof List<?> list) {
      return list.stream().anyMatch(each -> matches(each, where));
    }
    return where instanceof Map<?, ?> keys
        ? value instanceof Map<?, ?> map
            && keys.entrySet().stream().allMatch(e -> matches(map.get(e.getKey()), e.getValue()))
        : String.valueOf(value).strip().matches(where.toString());
  }

  private static List<Map<?, ?>> maps(@Nullable Object value) {
    return value instanceof List<?> list && list.stream().allMatch(Map.class::isInstance)
        ? list.stream().<Map<?, ?>>map(Map.class::cast).toList()
        : List.of();
  }
}
