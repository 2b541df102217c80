package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Applies matchers to series that are indexed by metric name. */
public final class SeriesSelection {

  private SeriesSelection() {}

  /** Returns the entries whose labels satisfy all matchers, family by family. */
  public static <T> List<T> of(Map<String, Map<Labels, T>> byName, List<LabelMatcher> matchers) {
    List<LabelMatcher> ofName = new ArrayList<>();
    List<Predicate<Labels>> ofOthers = new ArrayList<>();
    for (LabelMatcher each : matchers) {
      if (each.name().equals(Labels.NAME)) {
        ofName.add(each);
      } else {
        ofOthers.add(memoized(each));
      }
    }
    List<T> selected = new ArrayList<>();
    for (String name : candidates(byName.keySet(), ofName)) {
      if (ofName.stream().allMatch(each -> each.matches(name))) {
        for (Map.Entry<Labels, T> each : byName.getOrDefault(name, Map.of()).entrySet()) {
          if (satisfiesAll(each.getKey(), ofOthers)) {
            selected.add(each.getValue());
          }
        }
      }
    }
    return selected;
  }

  private static Collection<String> candidates(Collection<String> all, List<LabelMatcher> ofName) {
    for (LabelMatcher each : ofName) {
      if (!each.listedValues().isEmpty()) {
        return each.listedValues();
      }
    }
    return all;
  }

  /** Many series share a label value, so a regular expression is run once per value. */
  private static Predicate<Labels> memoized(LabelMatcher matcher) {
    if (!matcher.literals().isEmpty()) {
      return matcher::matches;
    }
    Map<String, Boolean> results = new HashMap<>(); // never iterated
    return labels -> results.computeIfAbsent(labels.get(matcher.name()), matcher::matches);
  }

  private static boolean satisfiesAll(Labels labels, List<Predicate<Labels>> conditions) {
    for (Predicate<Labels> each : conditions) {
      if (!each.test(labels)) {
        return false;
      }
    }
    return true;
  }
}
