package dev.skew.history.backtest;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** History in which the output of the evaluated rules replaces what the server stored for them. */
public final class RecomputedSeries implements SeriesSource {
  private final SeriesSource stored;
  private final SeriesSource written;
  private final Map<String, List<List<LabelMatcher>>> replaced = new HashMap<>();

  public RecomputedSeries(SeriesSource stored, SeriesSource written, List<Rule> rules) {
    this.stored = stored;
    this.written = written;
    for (Rule rule : rules) {
      for (String metric : rule.metrics()) {
        replaced.computeIfAbsent(metric, key -> new ArrayList<>()).add(RuleOutputs.matchers(rule));
      }
    }
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = new ArrayList<>(stored.select(matchers, fromMillis, toMillis));
    selected.removeIf(each -> isReplaced(each.labels()));
    if (selected.addAll(written.select(matchers, fromMillis, toMillis))) {
      selected.sort(Comparator.comparing(Series::labels));
    }
    return selected;
  }

  private boolean isReplaced(Labels labels) {
    List<List<LabelMatcher>> outputs = replaced.get(labels.metric());
    return outputs != null
        && outputs.stream()
            .anyMatch(output -> output.stream().allMatch(each -> each.matches(labels)));
  }
}
