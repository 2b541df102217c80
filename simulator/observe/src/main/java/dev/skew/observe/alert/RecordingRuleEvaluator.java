package dev.skew.observe.alert;

import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates a recording rule ({@code rules/recording.go}). */
final class RecordingRuleEvaluator implements SingleRuleEvaluator {

  private final Rule.Recording rule;
  private final int limit;
  private final RuleSeriesWriter output;
  private final Map<Labels, Labels> labelCache = new HashMap<>();

  RecordingRuleEvaluator(Rule.Recording rule, RuleGroup group, RuleSetup setup) {
    this.rule = rule;
    this.limit = group.limit();
    this.output = new RuleSeriesWriter(rule, setup.sink(), group.queryOffsetMillis());
  }

  @Override
  public Rule rule() {
    return rule;
  }

  @Override
  public void evaluate(long atMillis, List<Sample> result, TransitionSink sink) {
    Map<Labels, Double> series = new LinkedHashMap<>();
    for (Sample each : result) {
      if (series.put(labelCache.computeIfAbsent(each.labels(), this::outputLabels), each.value())
          != null) {
        throw new RuleException(
            "vector contains metrics with the same labelset after applying rule labels");
      }
    }
    if (limit > 0 && series.size() > limit) {
      throw new RuleException(
          "exceeded limit of %d with %d series".formatted(limit, series.size()));
    }
    series.forEach((labels, value) -> output.append(labels, atMillis, value));
    output.endEvaluation(atMillis);
  }

  private Labels outputLabels(Labels labels) {
    Map<String, String> all = labels.toMap();
    all.put(Labels.NAME, rule.name());
    all.putAll(rule.labels().toMap());
    return Labels.of(all);
  }

  @Override
  public boolean isIdle() {
    return output.isEmpty();
  }
}
