package dev.skew.map.response;

import static dev.skew.map.response.SilenceDiagnosis.number;

import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.rule.RuleShape.Unit;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Observation;
import dev.skew.map.trial.ConditionPeriod;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes when an alert fires without a fault, and whether an assumption could be the cause. */
final class FaultFreeFirings {
  /** A healthy ratio or latency within this factor of a threshold could be on either side of it. */
  private static final double PLAUSIBLE_FACTOR = 10;

  /** A condition that is true by then has been since the simulated system started. */
  private static final long START_MILLIS = 150_000;

  private static final Set<String> LOAD_EVENTS = Set.of(Noise.IDLE, "traffic-swing", "scale-up");

  private final RuleRuns rule;
  private final AlertFacts facts;
  private final RuleShape shape;
  private final boolean isAlwaysFiring;

  /** The events of {@link Noise} in which it fired. */
  private final List<String> sources;

  /** Empty without a threshold or a healthy value. */
  private final Optional<Movement> movement;

  FaultFreeFirings(AimedFaults faults, Score score) {
    this.rule = faults.rule();
    this.facts = faults.facts();
    this.shape = faults.shape();
    this.isAlwaysFiring = score.isAlwaysFiring();
    this.sources =
        score.noise().stream()
            .filter(each -> each.firings() > 0)
            .map(Noise::event)
            .distinct()
            .toList();
    this.movement = faults.movement().filter(each -> !Double.isNaN(each.healthy().worst()));
  }

  /** Returns an empty list if the rule is silent without a fault. */
  List<Observation> observations() {
    if (sources.isEmpty()) {
      return List.of();
    }
    List<Observation> seen = new ArrayList<>(isAlwaysFiring ? List.of(constant()) : occasional());
    assumedCause().map(Behavior.FIRES_ON_ASSUMPTION::seen).ifPresent(seen::add);
    return seen;
  }

  private Observation constant() {
    boolean isInverted = movement.filter(this::isInverted).isPresent();
    Behavior behavior = isInverted ? Behavior.FIRES_UNTIL_FAULT : Behavior.FIRES_WHEN_HEALTHY;
    Observation seen = behavior.seen("fires on a healthy system" + healthyValue());
    if (isInverted && shape.comparisons() == 1) {
      return seen.withRemark("faults move the value the other way, so the comparison is inverted");
    }
    return ExpressionTraits.isInMilliseconds(rule.rule().expression())
        ? seen.withRemark("the metric is in milliseconds")
        : seen;
  }

  private List<Observation> occasional() {
    EventFirings events = EventFirings.of(rule);
    Behavior behavior =
        events.showLogicError() ? Behavior.FIRES_WHEN_HARMLESS : Behavior.FALSE_ALARMS;
    Observation noise = behavior.seen(occasions(events));
    EventFirings endless = events.endless();
    return endless.isEmpty()
        ? List.of(noise)
        : List.of(
            noise, Behavior.NEVER_RESOLVES.seen("fires and never resolves " + endless.occasions()));
  }

  private String occasions(EventFirings events) {
    if (sources.equals(List.of(Noise.IDLE))) {
      return "fires at times on a healthy system" + healthyValue();
    }
    List<String> others = new ArrayList<>(sources);
    others.removeAll(events.eventNames());
    return Stream.of(events.occasions(), others.isEmpty() ? "" : "on " + String.join(", ", others))
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(", and ", "fires without a fault, ", ""));
  }

  /** Returns an empty string if another operand of {@code or} is the one that fires. */
  private String healthyValue() {
    return movement
        .filter(each -> !shape.isUnion() || each.isCrossedBy(each.healthy().worst()))
        .map(each -> " (value %s, threshold %s)".formatted(number(steady(each)), each.condition()))
        .orElse("");
  }

  /** Why a real system might not fire the alert. */
  private Optional<String> assumedCause() {
    boolean isSteady = isAlwaysFiring || LOAD_EVENTS.containsAll(sources);
    if (!isSteady || sources.contains(Noise.HISTORY)) {
      return Optional.empty();
    }
    RuleCoverage coverage = rule.coverage();
    if (isAlwaysFiring && coverage.firesWithoutData()) {
      return Optional.of(coverage.reason());
    }
    if (!coverage.gaps().isEmpty()) {
      return Optional.of(
          "fires on a healthy system, perhaps only because " + coverage.gaps().get(0).message());
    }
    if (movement.filter(this::isLevelAssumed).isPresent()) {
      return Optional.of(
          "fires at the assumed traffic and sizes, which may not be yours" + healthyValue());
    }
    return movement
        .flatMap(this::shortLivedSeries)
        .map(series -> "fires for short-lived series that your system may lack, such as " + series);
  }

  /** Whether the healthy value of a real system could be on the other side of the threshold. */
  private boolean isLevelAssumed(Movement moved) {
    if (!facts.isPlanned() || shape.testsState() || isInverted(moved)) {
      return false;
    }
    double healthy = moved.healthy().worst();
    double factor = healthy / moved.threshold().value();
    boolean isPerfect = shape.unit() == Unit.RATIO && (healthy == 1 || healthy == 100);
    if (shape.unit() == Unit.ABSOLUTE) {
      return factor < Movement.ABSURD_FACTOR
          && !(factor > 0 && factor < 1 / Movement.ABSURD_FACTOR);
    }
    boolean isFraction = shape.isPercentage() && moved.threshold().value() < 1;
    return !isPerfect && !isFraction && factor < PLAUSIBLE_FACTOR && factor > 1 / PLAUSIBLE_FACTOR;
  }

  /** An example, if only objects that come and go in a plan fire it, as finished pods can. */
  private Optional<String> shortLivedSeries(Movement moved) {
    List<ConditionPeriod> episodes =
        rule.outcomes().stream()
            .filter(TrialOutcome::isIdle)
            .flatMap(each -> rule.episodes(each, rule.candidates().own()).stream())
            .filter(ConditionPeriod::isUnfinished)
            .toList();
    boolean isShortLived =
        isAlwaysFiring
            && facts.isPlanned()
            && shape.testsState()
            && moved.healthy().best() != moved.healthy().worst()
            && !isInverted(moved)
            && episodes.stream().allMatch(each -> each.fromMillis() > START_MILLIS);
    return isShortLived ? episodes.stream().findFirst().map(this::series) : Optional.empty();
  }

  private String series(ConditionPeriod episode) {
    return episode.labels().toMap().entrySet().stream()
        .filter(label -> !label.getKey().matches("alertname|job|instance|uid"))
        .filter(label -> !rule.rule().labels().containsKey(label.getKey()))
        .map(label -> LabelMatcher.equal(label.getKey(), label.getValue()).toString())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** A fault that stops traffic lowers a rate of requests, whatever the rule is for. */
  private boolean isInverted(Movement moved) {
    boolean isTraffic = shape.unit() == Unit.ABSOLUTE && shape.isRate() && steady(moved) != 0;
    return moved.isOpposite() && !isTraffic;
  }

  /** A rate starts from zero with the simulated system. */
  private double steady(Movement moved) {
    ThresholdProximity healthy = moved.healthy();
    return shape.isRate() && shape.unit() == Unit.ABSOLUTE
        ? Math.max(healthy.worst(), healthy.best())
        : healthy.worst();
  }
}
