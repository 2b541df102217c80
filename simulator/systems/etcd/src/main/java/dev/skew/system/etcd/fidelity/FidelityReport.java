package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.statistics.inference.AlternativeHypothesis;
import org.apache.commons.statistics.inference.BinomialTest;

/** The result of a study: the metric comparisons and the behavior checks. */
public record FidelityReport(List<Comparison> comparisons, List<BehaviorResult> behaviors) {

  public FidelityReport {
    comparisons = List.copyOf(comparisons);
    behaviors = behaviors.stream().sorted(Comparator.comparingInt(BehaviorResult::number)).toList();
  }

  /** Compares the recordings with the observations of each experiment's runs, one per seed. */
  static FidelityReport of(Map<Experiment, List<Observations>> observed) {
    List<Comparison> comparisons = new ArrayList<>();
    Map<Experiment, Observations> pooled = new LinkedHashMap<>();
    observed.forEach(
        (experiment, runs) -> {
          Observations all = Observations.pooled(runs);
          pooled.put(experiment, all);
          for (Series recorded : experiment.recorded().series()) {
            double[] simulated = all.values(recorded.metric());
            comparisons.add(Comparison.of(experiment, recorded, runs, simulated));
          }
        });
    return new FidelityReport(comparisons, BehaviorChecker.check(pooled));
  }

  /** The comparisons whose quantiles are outside the tolerance. */
  List<Comparison> tested() {
    return comparisons.stream().filter(Comparison::needsTest).toList();
  }

  List<Comparison> failed() {
    return comparisons.stream().filter(one -> !one.passes()).toList();
  }

  /** The binomial p-value of the number of failed comparisons among those tested. */
  double failureCountPValue() {
    return tested().isEmpty()
        ? 1
        : BinomialTest.withDefaults()
            .with(AlternativeHypothesis.GREATER_THAN)
            .test(tested().size(), failed().size(), Comparison.SIGNIFICANCE_LEVEL)
            .getPValue();
  }

  /**
   * Whether all behaviors were reproduced and the differences are consistent with sampling error.
   * To allow for multiple testing, the study fails only on significantly many failed comparisons,
   * or on one that is significant after Bonferroni correction.
   */
  public boolean passes() {
    double correctedLevel = Comparison.SIGNIFICANCE_LEVEL / tested().size();
    return behaviors.stream().allMatch(BehaviorResult::reproduced)
        && tested().stream().allMatch(one -> one.pValue() > correctedLevel)
        && failureCountPValue() > Comparison.SIGNIFICANCE_LEVEL;
  }

  public String toText() {
    return FidelityText.of(this);
  }

  /** An array with one object per metric; see {@link FidelityJson}. */
  public String toJson() {
    return FidelityJson.of(this);
  }
}
