package dev.skew.map.schedule;

import dev.skew.judge.rule.RuleShape;
import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.Harm;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.trial.Observation;
import dev.skew.map.trial.RaisedAlert;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Decides whether one run of a fault is enough for its outcome on a quick coverage map. */
final class RunDoubts {

  /** The degrees of doubt, from the least to the most. */
  enum Doubt {
    NONE,
    /** Other times of scrapes, or another placement, could change the outcome. */
    OTHER_SEED,
    /** A value is so near a threshold that chance could change it, also later in the same run. */
    NEAR_THRESHOLD
  }

  /** A value is near from this part of the way from its healthy level to its threshold. */
  private static final double NEAR = 0.6;

  /** It is safely past its threshold from this multiple of that way. */
  private static final double WELL_PAST = 1.5;

  /** The standard errors between the highest and the lowest value that chance gives in a run. */
  private static final double SPREAD_ERRORS = 4;

  /** A window with fewer bad requests on average is sometimes without any. */
  private static final double FEW_REQUESTS = 6;

  private record PagingAlert(int ruleSet, int index, Candidates candidates, boolean testsState) {

    Observation in(TrialOutcome outcome) {
      return outcome.results().get(ruleSet).rules().get(index);
    }
  }

  private final SystemPlanner planner;
  private final List<PagingAlert> alerts = new ArrayList<>();

  RunDoubts(SystemPlanner planner, List<RuleEvaluator> evaluators) {
    this.planner = planner;
    for (int version : planner.rules().versions().keySet()) {
      List<Candidates> all = evaluators.get(version).candidates();
      List<RuleShape> shapes = RuleShape.of(evaluators.get(version).ruleSet());
      for (int i = 0; i < all.size(); i++) {
        if (planner.rules().mayPage(all.get(i).rule())) {
          alerts.add(new PagingAlert(version, i, all.get(i), shapes.get(i).testsState()));
        }
      }
    }
  }

  Doubt about(FaultRun run, TrialOutcome idle) {
    if (!run.isValid()) {
      return Doubt.OTHER_SEED;
    }
    List<Doubt> doubts = new ArrayList<>(List.of(Doubt.NONE));
    Harm.Level harm = run.harm().level();
    if (harm == Harm.Level.BRIEF || run.isHarmMarginal() || dependsOnPlacement(run)) {
      doubts.add(Doubt.OTHER_SEED);
    }
    if (harm == Harm.Level.LASTING) {
      // The seed decides which moments of a loop the scrapes see.
      if (planner.faults().named(run.name()).fault().every().isPresent()) {
        doubts.add(Doubt.OTHER_SEED);
      }
      planner
          .rules()
          .versions()
          .keySet()
          .forEach(version -> doubts.add(aboutPages(run, version, idle)));
    }
    return Collections.max(doubts);
  }

  /** The seed decides which pods a failing machine has. */
  private boolean dependsOnPlacement(FaultRun run) {
    Set<String> variables = planner.faults().named(run.name()).target().values().keySet();
    return Placed.hasHosts(planner.system().topology())
        && !variables.contains("service")
        && !variables.contains("workload");
  }

  /** One certain page is enough, but a gap needs every alert to be certainly silent. */
  private Doubt aboutPages(FaultRun run, int version, TrialOutcome idle) {
    List<PagingAlert> own = alerts.stream().filter(each -> each.ruleSet == version).toList();
    List<RaisedAlert> pages =
        run.caused(version, idle).stream().filter(RaisedAlert::isPaging).toList();
    if (pages.isEmpty()) {
      return own.stream()
          .map(alert -> aboutSilence(alert, run, idle))
          .max(Comparator.naturalOrder())
          .orElse(Doubt.NONE);
    }

    List<Doubt> doubts = new ArrayList<>(List.of(Doubt.NEAR_THRESHOLD));
    for (PagingAlert alert : own) {
      pages.stream()
          .filter(page -> page.rule() == alert.index)
          .forEach(page -> doubts.add(aboutPage(alert, page, run, idle)));
    }
    return Collections.min(doubts);
  }

  private static Doubt aboutPage(
      PagingAlert alert, RaisedAlert page, FaultRun run, TrialOutcome idle) {
    if (!staysTrue(alert, run, idle)) {
      return Doubt.NEAR_THRESHOLD;
    }
    boolean wasSimulated = page.firing().activeMillis() <= run.outcome().simulatedUntilMillis();
    return wasSimulated && page.firing().isFiringAt(run.endMillis())
        ? Doubt.NONE
        : Doubt.OTHER_SEED;
  }

  private Doubt aboutSilence(PagingAlert alert, FaultRun run, TrialOutcome idle) {
    Observation seen = alert.in(run.outcome());
    long pendingMillis = seen.proximity().pendingMillis();
    boolean isApproached = alert.testsState ? pendingMillis > 0 : progress(alert, run, idle) > NEAR;
    if (isApproached && !staysTrue(alert, run, idle)) {
      return Doubt.NEAR_THRESHOLD;
    }
    // At other times of scrapes and evaluations, a condition can hold for one more of each.
    long slackMillis =
        alert.candidates.group().intervalMillis()
            + planner.system().monitoring().longestScrapeInterval().toMillis();
    boolean almostFired =
        pendingMillis > 0 && pendingMillis + slackMillis > alert.candidates.rule().forMillis();
    return almostFired && seen.alarms().isEmpty() ? Doubt.OTHER_SEED : Doubt.NONE;
  }

  /**
   * Whether chance is unlikely to interrupt the condition. The fewer bad requests a window holds,
   * the further its value falls below its peak.
   */
  private static boolean staysTrue(PagingAlert alert, FaultRun run, TrialOutcome idle) {
    long windowMillis = Math.min(alert.candidates.windowMillis(), run.simulatedMillis());
    double badRequests =
        windowMillis == 0 ? Double.POSITIVE_INFINITY : run.badRequestsPer(windowMillis);
    if (alert.testsState) {
      return badRequests >= FEW_REQUESTS;
    }
    double peak = progress(alert, run, idle);
    return peak >= WELL_PAST && peak * (1 - SPREAD_ERRORS / Math.sqrt(badRequests)) > 1;
  }

  /** How far a fault moved the value: 0 at its healthy level, and 1 at its threshold. */
  private static double progress(PagingAlert alert, FaultRun run, TrialOutcome idle) {
    Threshold threshold = alert.candidates.threshold().orElseThrow();
    double worst = alert.in(run.outcome()).proximity().worst();
    double healthy = alert.in(idle).proximity().worst();
    double origin = Double.isNaN(healthy) ? 0 : healthy;
    double progress = (worst - origin) / (threshold.value() - origin);
    return Double.isNaN(progress) ? 0 : progress;
  }
}
