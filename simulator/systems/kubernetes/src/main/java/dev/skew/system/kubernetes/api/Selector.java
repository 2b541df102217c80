package dev.skew.system.kubernetes.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A label selector. It matches if all its requirements do. */
public record Selector(List<Requirement> requirements) {
  /**
   * A condition on one label.
   *
   * @param values empty to test only whether the label exists
   */
  public record Requirement(String key, boolean isNegated, List<String> values) {
    public boolean matches(Map<String, String> labels) {
      String value = labels.get(key);
      return isNegated != (value != null && (values.isEmpty() || values.contains(value)));
    }

    @Override
    public String toString() {
      if (values.isEmpty()) {
        return (isNegated ? "!" : "") + key;
      }
      return values.size() == 1 && !isNegated
          ? key + "=" + values.get(0)
          : key + (isNegated ? " notin (" : " in (") + String.join(",", values) + ")";
    }
  }

  public static Selector of(Map<String, String> labels) {
    return new Selector(
        labels.entrySet().stream()
            .map(each -> new Requirement(each.getKey(), false, List.of(each.getValue())))
            .toList());
  }

  static Selector read(Fields selector) {
    List<Requirement> all = new ArrayList<>(of(selector.at("matchLabels").texts()).requirements);
    for (Fields each : selector.at("matchExpressions").items()) {
      String operator =
          each.at("operator").required().choice("In", "NotIn", "Exists", "DoesNotExist");
      List<String> values =
          operator.endsWith("In") ? each.at("values").required().list(Fields::text) : List.of();
      all.add(new Requirement(each.at("key").required().text(), operator.contains("Not"), values));
    }
    return new Selector(List.copyOf(all));
  }

  public boolean matches(Map<String, String> labels) {
    for (Requirement each : requirements) {
      if (!each.matches(labels)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return requirements.stream().map(Object::toString).collect(Collectors.joining(","));
  }
}
