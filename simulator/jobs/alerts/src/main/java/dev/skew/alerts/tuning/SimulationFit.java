package dev.skew.alerts.tuning;

import dev.skew.history.overlay.RuleResponse;
import dev.skew.history.threshold.RuleHistory;
import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.SourceComparison;
import dev.skew.judge.verdict.Verdict;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.map.response.Judgment;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Observes how well the simulation of one alert fits its history.
 *
 * @param runs only the simulated ones
 */
record SimulationFit(RuleRuns runs, RuleShape shape, Judgment simulation, RuleHistory history)
    implements SourceComparison {

  /** A simulated level that is further from the recorded one says nothing about a threshold. */
  private static final double MAX_LEVEL_FACTOR = 2;

  /**
   * Levels below this share of the threshold, such as healthy clock offsets, are alike to a rule.
   */
  private static final double NEGLIGIBLE_SHARE = 0.1;

  /** A team's own system stands for its usual traffic, and not for that of every hour. */
  private static final double MIN_FIRED_SHARE_AT_OWN_LOAD = 0.5;

  /** The verdict from both sources, without the assumptions that it does not rest on. */
  Judgment combined() {
    boolean isOverlayAssumed =
        isSimulated() && history.response().filter(RuleResponse::isAssumed).isPresent();
    boolean isMeasured = Judge.restsOnHistoryAlone(this) && !isOverlayAssumed;
    return new Judgment(
        isMeasured ? simulation.facts().measured() : simulation.facts(), Judge.across(this));
  }

  /**
   * The verdict if no simulation was asked for. Only a proof adds to the history, and only a fault
   * on the recorded traffic rests on the bindings that are assumed for the alert.
   */
  Judgment withoutSimulation(List<AssumedBinding> assumed) {
    if (isProven() && !Judge.restsOnHistoryAlone(this)) {
      return combined();
    }
    if (recorded().kind() == Kind.NOT_TESTED) {
      return new Judgment(simulation.facts().measured(), recorded());
    }
    return history.response().filter(RuleResponse::isAssumed).isPresent()
        ? new Judgment(simulation.facts().assuming(assumed), Judge.across(this))
        : combined();
  }

  @Override
  public Verdict simulated() {
    return simulation.verdict();
  }

  @Override
  public Verdict recorded() {
    return history.verdict();
  }

  @Override
  public boolean isProven() {
    return runs.rule().isHeartbeat() || simulation.facts().proof().isPresent();
  }

  @Override
  public boolean isSimulated() {
    return runs.isSimulated();
  }

  @Override
  public boolean hasFiredInHistory() {
    return !history.result().firings().isEmpty();
  }

  @Override
  public boolean alwaysFiresOnlyInSimulation() {
    return history.isTested()
        && runs.score().isAlwaysFiring()
        && recorded().kind() != Kind.ALWAYS_FIRES;
  }

  @Override
  public boolean hasOtherLoad() {
    boolean isOwnLoad = simulation.facts().isOnOwnSystem() || !simulation.facts().isPlanned();
    double minFiredShare = isOwnLoad ? MIN_FIRED_SHARE_AT_OWN_LOAD : 1;
    if (history.response().filter(each -> each.firedShare() < minFiredShare).isPresent()) {
      return true;
    }
    // Faults on recorded traffic replace simulated ones, except a detection at the team's load.
    boolean isReplaced =
        history.response().isPresent() && (!isOwnLoad || simulated().detected().isEmpty());
    return shape.dependsOnSize() && (isReplaced || hasOtherLevel());
  }

  private boolean hasOtherLevel() {
    double recorded =
        Math.abs(history.search().map(RuleHistory.SearchResult::usualValue).orElse(Double.NaN));
    double simulated =
        runs.outcomes().stream()
            .filter(TrialOutcome::isIdle)
            .map(each -> runs.in(each).proximity())
            .flatMapToDouble(each -> DoubleStream.of(each.worst(), each.best()))
            .filter(Double::isFinite)
            .map(Math::abs)
            .max()
            .orElse(Double.NaN);
    double threshold = Threshold.in(runs.rule().expression()).map(Threshold::value).orElse(0.0);
    if (Math.max(recorded, simulated) < NEGLIGIBLE_SHARE * Math.abs(threshold)) {
      return false;
    }
    // What is 0 on a healthy system, such as a lag, has no level to compare.
    return Math.min(recorded, simulated) > 0
        && Math.max(recorded, simulated) > MAX_LEVEL_FACTOR * Math.min(recorded, simulated);
  }
}
