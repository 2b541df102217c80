package dev.skew.map.setting;

import dev.skew.judge.repair.Repair;
import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.verdict.Credit;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.response.SimulatedRule;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.tune.CatalogEvent.Blame;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The corrected versions of the rules under test. They are evaluated in the same runs, and judged
 * in the same way.
 */
public final class Repairs {

  private record Version(Rule.Alerting original, Repair repair) {}

  private final RuleEvaluator evaluator;
  private final IdentityHashMap<Rule.Alerting, Version> versions = new IdentityHashMap<>();
  private final List<RuleShape> shapes;

  /**
   * @param isPlanned whether faults are aimed at the rules, without which nothing confirms a
   *     version
   */
  public Repairs(RuleEvaluator tuned, List<AimedEvent> events, boolean isPlanned) {
    IdentityHashMap<Rule.Alerting, List<Rule.Alerting>> byAlert = new IdentityHashMap<>();
    RuleSet written = tuned.ruleSet();
    for (int i = 0; i < written.alerts().size(); i++) {
      if (isPlanned && tuned.untested().get(i).isEmpty()) {
        Rule.Alerting alert = written.alerts().get(i);
        byAlert.put(alert, addVersionsOf(alert, events));
      }
    }
    RuleSet repaired =
        RuleSet.of(
            RuleView.replacing(written.groups(), each -> byAlert.getOrDefault(each, List.of())),
            written.routing());
    this.shapes = RuleShape.of(repaired);
    this.evaluator =
        new RuleEvaluator(
            repaired,
            /* variesThresholds= */ false,
            rule -> Optional.empty(),
            tuned.views().stream()
                .map(view -> view.with(each -> byAlert.getOrDefault(each, List.of())))
                .filter(view -> !view.alerts().isEmpty())
                .toList());
  }

  /** Each version gets a number in its name, so that its alerts are distinct from all others. */
  private List<Rule.Alerting> addVersionsOf(Rule.Alerting alert, List<AimedEvent> events) {
    Set<Blame> blames =
        events.stream()
            .filter(each -> each.holds(alert))
            .map(each -> each.source().blame())
            .collect(Collectors.toSet());
    List<Rule.Alerting> added = new ArrayList<>();
    for (Repair repair : Repair.of(alert, blames)) {
      Rule.Alerting version = repair.applyTo(alert, alert.name() + " " + versions.size());
      versions.put(version, new Version(alert, repair));
      added.add(version);
    }
    return added;
  }

  public RuleEvaluator evaluator() {
    return evaluator;
  }

  /** The alert that a rule is a version of, or else the rule itself. */
  public Rule.Alerting originalOf(Rule.Alerting rule) {
    return versions.containsKey(rule) ? versions.get(rule).original : rule;
  }

  /**
   * The smallest correction of a defective rule that loses none of its detections. If no version is
   * free of defects, one that is still too sensitive is accepted, provided that it removes an error
   * of logic.
   */
  public Optional<Proposal<Score>> proposalFor(JudgedRule rule) {
    Verdict before = rule.verdict();
    RuleRuns original = rule.runs();
    AlertFacts facts = rule.facts();
    // A match that never works needs other labels, which only its author knows.
    boolean neverEvaluates =
        original.outcomes().stream()
            .anyMatch(each -> each.isIdle() && original.in(each).failure().isPresent());
    if (!before.kind().isProblem() || facts.proof().isPresent() || neverEvaluates) {
      return Optional.empty();
    }
    Optional<Proposal<Score>> partial = Optional.empty();
    for (RuleRuns version : RuleRuns.of(evaluator, RuleRuns.REPAIRED, original.outcomes())) {
      if (!originalOf(version.rule()).equals(original.rule())) {
        continue;
      }
      Verdict after = new SimulatedRule(version, facts, shapes.get(version.index())).verdict();
      if (!keepsDetections(before, after) || !keepsHistory(original, version)) {
        continue;
      }
      if (after.kind() == Verdict.Kind.DETECTS) {
        return Optional.of(proposal(original, version, after));
      }
      if (partial.isEmpty() && correctsOnlyLogic(before, after)) {
        partial = Optional.of(proposal(original, version, after));
      }
    }
    return partial;
  }

  /**
   * A version that detects nothing is no correction, even if the original detected nothing either.
   */
  private static boolean keepsDetections(Verdict before, Verdict after) {
    return !after.detected().isEmpty()
        && after.detectedFaults().containsAll(before.detectedFaults());
  }

  private static boolean correctsOnlyLogic(Verdict before, Verdict after) {
    return before.isLogicError() && !after.isLogicError() && after.kind() == Verdict.Kind.NOISY;
  }

  /**
   * Whether recorded history has the series of the version too, and the version fires in the same
   * incidents.
   */
  private static boolean keepsHistory(RuleRuns original, RuleRuns version) {
    boolean isEvaluated =
        original.outcomes().stream()
            .filter(each -> each.trial().isEmpty() && original.in(each).isEvaluated())
            .allMatch(each -> version.in(each).isEvaluated());
    List<Firing> before = original.incidentAlarms(original.candidates().current());
    List<Firing> after = version.incidentAlarms(version.candidates().current());
    return isEvaluated && SimulatedSettings.lostAmong(before, after) == 0;
  }

  /** The names of the labels that the alerts of a rule had. */
  private static Set<String> labelsOf(RuleRuns rule) {
    return rule.outcomes().stream()
        .flatMap(each -> each.results().get(rule.setIndex()).alerts().stream())
        .filter(each -> each.rule() == rule.index())
        .flatMap(each -> each.firing().labels().toMap().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Proposal<Score> proposal(RuleRuns original, RuleRuns version, Verdict after) {
    Repair repair = Objects.requireNonNull(versions.get(version.rule())).repair;
    List<String> remarks = new ArrayList<>(repair.reasons());
    Set<String> lost = labelsOf(original);
    lost.removeAll(labelsOf(version));
    if (!lost.isEmpty()) {
      remarks.add(
          "its alerts no longer have these labels; check annotations and routes: "
              + String.join(", ", lost));
    }
    if (after.kind().isProblem()) {
      remarks.add("it still " + after.reason());
    }
    return new Proposal<>(
        new Candidates.RuleVariant(
            repair.applyTo(original.rule(), original.rule().name()), repair.reasons().size()),
        original.with(Credit.FULL).half(/* isHeldOut= */ true).score(),
        version.half(/* isHeldOut= */ true).score(),
        /* isHeldOut= */ true,
        List.of(),
        remarks);
  }
}
