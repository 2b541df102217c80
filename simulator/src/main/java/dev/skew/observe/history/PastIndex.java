package dev.skew.observe.history;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The past of series, by labels, which precedes their samples in another source. */
final class PastIndex {

  private final Map<String, Map<Labels, Series>> byName = new TreeMap<>();

  /** Adds a series, unless one with the same labels exists. */
  void add(Series past) {
    byName
        .computeIfAbsent(past.labels().metric(), name -> new TreeMap<>())
        .putIfAbsent(past.labels(), past);
  }

  /** Joins the series that a source has selected with the matching ones of this index. */
  List<Series> prependTo(List<Series> selected, List<LabelMatcher> matchers) {
    Map<Labels, Series> all = new TreeMap<>();
    for (Map<Labels, Series> family : families(matchers)) {
      for (Series past : family.values()) {
        if (matchers.stream().allMatch(each -> each.matches(past.labels()))) {
          all.put(past.labels(), past);
        }
      }
    }
    if (all.isEmpty()) {
      return selected;
    }
    selected.forEach(each -> all.merge(each.labels(), each, Joined::new));
    return List.copyOf(all.values());
  }

  private Collection<Map<Labels, Series>> families(List<LabelMatcher> matchers) {
    for (LabelMatcher each : matchers) {
      if (each.name().equals(Labels.NAME) && each.kind() == LabelMatcher.Kind.EQUAL) {
        return List.of(byName.getOrDefault(each.value(), Map.of()));
      }
    }
    return byName.values();
  }

  private record Joined(Series past, Series present) implements Series {
    @Override
    public Labels labels() {
      return past.labels();
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      past.read(fromMillis, toMillis, into);
      long after = into.isEmpty() ? fromMillis : into.millisAt(into.size() - 1) + 1;
      present.read(Math.max(fromMillis, after), toMillis, into);
    }
  }
}
