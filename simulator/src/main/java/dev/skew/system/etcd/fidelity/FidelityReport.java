package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.statistics.inference.AlternativeHypothesis;
import org.apache.commons.statistics.inference.BinomialTest;

/** The outcome of a study: a table of comparisons and the list of behaviours. */
public final class FidelityReport {

  private final List<Comparison> comparisons;
  private final List<Behaviour> behaviours;

  FidelityReport(List<Comparison> comparisons, List<Behaviour> behaviours) {
    this.comparisons = List.copyOf(comparisons);
    this.behaviours =
        behaviours.stream().sorted(Comparator.comparingInt(Behaviour::number)).toList();
  }

  /** Compares what runs of each experiment, one a seed, observed. */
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
    return new FidelityReport(comparisons, BehaviourJudge.judge(pooled));
  }

  List<Comparison> comparisons() {
    return comparisons;
  }

  List<Behaviour> behaviours() {
    return behaviours;
  }

  /** Those whose quantiles are too far apart to do without a test. */
  List<Comparison> tested() {
    return comparisons.stream().filter(Comparison::needsTest).toList();
  }

  List<Comparison> off() {
    return comparisons.stream().filter(one -> !one.passes()).toList();
  }

  /** How often chance alone would put as many of the tested rows off, by a binomial test. */
  double chanceOfAsManyOff() {
    return tested().isEmpty()
        ? 1
        : BinomialTest.withDefaults()
            .with(AlternativeHypothesis.GREATER_THAN)
            .test(tested().size(), off().size(), Comparison.LEAST_P_VALUE)
            .getPValue();
  }

  /**
   * Whether every behaviour happened, and the rows show nothing that chance does not. Of many tests
   * some find a difference where there is none: it takes more of them than that, or one that would
   * be rare among so many (Bonferroni's bound).
   */
  public boolean passes() {
    double rare = Comparison.LEAST_P_VALUE / tested().size();
    return behaviours.stream().allMatch(Behaviour::happened)
        && tested().stream().allMatch(one -> one.pValue() > rare)
        && chanceOfAsManyOff() > Comparison.LEAST_P_VALUE;
  }

  public String toText() {
    return FidelityText.of(this);
  }

  /** An array with one object a metric; see {@link FidelityJson}. */
  public String toJson() {
    return FidelityJson.of(this);
  }
}
