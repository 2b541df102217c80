package dev.skew.map.setting;

import dev.skew.judge.setting.Bound;
import dev.skew.judge.setting.Decision;
import dev.skew.judge.setting.Goal;
import dev.skew.judge.setting.Obstacle;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.setting.SettingSearch;
import dev.skew.map.setting.SimulatedSettings.Change;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.Candidates.RuleVariant;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Runs the search for one rule if its simulated runs allow it, and explains the decision. */
public final class SimulatedStudy {

  private final JudgedRule rule;
  private final RuleRuns runs;
  private final Candidates candidates;
  private final BenignEvidence benign;
  private final SimulatedSettings settings;

  /**
   * The result of the search.
   *
   * @param proposals the best first
   * @param whyNotLoosened why no setting stops the false positives of a noisy rule
   */
  public record Result(
      List<Proposal<Score>> proposals, List<String> notes, Optional<String> whyNotLoosened) {

    private static Result of(List<Proposal<Score>> proposals) {
      return new Result(proposals, List.of(), Optional.empty());
    }

    private static Result unchanged(String note) {
      return new Result(List.of(), List.of(note), Optional.empty());
    }

    private static Result leftNoisy(String reason) {
      return new Result(List.of(), List.of(), Optional.of(reason));
    }
  }

  /** Takes the other rules that count wherever this one does. */
  public SimulatedStudy(JudgedRule rule, List<JudgedRule> peers) {
    this.rule = rule;
    this.runs = rule.runs();
    this.candidates = runs.candidates();
    this.benign = new BenignEvidence(runs);
    this.settings = new SimulatedSettings(rule, peers, benign);
  }

  /** Takes the routine runs that gave no usable result. */
  public Result search(List<TrialOutcome> discarded) {
    if (!rule.isTunable()) {
      return Result.of(List.of());
    }
    Result result =
        withoutSearch().orElseGet(() -> resultOf(SettingSearch.run(settings), discarded));
    List<String> notes = new ArrayList<>();
    if (runs.outcomes().stream()
        .anyMatch(each -> runs.alarms(each).size() < runs.in(each).alarms().size())) {
      notes.add("fires while the simulated cluster starts, which is not counted");
    }
    pendingNote().ifPresent(notes::add);
    notes.addAll(result.notes);
    return new Result(result.proposals, List.copyOf(notes), result.whyNotLoosened);
  }

  private Optional<String> pendingNote() {
    if (rule.isNoisy() || rule.readsAlerts() || benign.isSilent(candidates.current())) {
      return Optional.empty();
    }
    return runs.outcomes().stream()
        .filter(each -> each.event().isPresent() && runs.in(each).proximity().isPendingAtEnd())
        .findFirst()
        .map(
            each ->
                "still pending at the end of a %s run, so its false positive rate may be higher"
                    .formatted(each.sourceAt(Long.MAX_VALUE)));
  }

  /** Present if the runs would mislead a search. */
  private Optional<Result> withoutSearch() {
    if (rule.readsAlerts()) {
      return Optional.of(Result.unchanged("not varied: it reads the state of alerts"));
    }
    if (!rule.isNoisy()) {
      return rule.verdict().kind().isConclusive()
          ? Optional.empty()
          : Optional.of(Result.of(List.of()));
    }
    if (isWindowUnfilled()) {
      return Optional.of(
          Result.leftNoisy(
              "its %s window is only partly filled in these runs, which overstates its false positives"
                  .formatted(Durations.format(candidates.windowMillis()))));
    }
    return benign
        .unboundedEvent()
        .map(
            event ->
                Result.leftNoisy(
                    "its value was still getting worse at the end of a %s run, so no threshold or 'for' duration is known to stop its false positives"
                        .formatted(event)));
  }

  /** An average over a partly filled window gives an event too much weight; a count does not. */
  private boolean isWindowUnfilled() {
    return runs.outcomes().stream()
            .filter(each -> !runs.alarms(each).isEmpty())
            .flatMap(each -> each.trial().stream())
            .anyMatch(this::hasEventInUnfilledWindow)
        && candidates
            .threshold()
            .filter(each -> ExpressionTraits.isFractional(each.measured()))
            .isPresent()
        && !SimulatedSettings.hasRecordedNoise(rule.score());
  }

  private boolean hasEventInUnfilledWindow(TuningTrial trial) {
    long historyMillis = trial.scenario().history().toMillis();
    return trial
        .event()
        .filter(event -> historyMillis + event.fromMillis() < candidates.windowMillis())
        .isPresent();
  }

  private Result resultOf(Decision<Change> decision, List<TrialOutcome> discarded) {
    boolean isTightened = decision.goal() == Goal.TIGHTEN;
    Optional<Obstacle> obstacle = decision.obstacle();
    if (obstacle.isPresent()) {
      return isTightened
          ? notTightened(decision, obstacle.get())
          : notLoosened(decision, obstacle.get());
    }
    if (isTightened && discarded.stream().anyMatch(each -> runs.in(each).isEvaluated())) {
      return Result.unchanged(
          "not tightened: some routine runs were discarded, so the baseline is incomplete");
    }
    return Result.of(
        decision.accepted().stream().map(each -> each.proposal(caveats(each))).toList());
  }

  private Result notLoosened(Decision<Change> decision, Obstacle obstacle) {
    if (obstacle == Obstacle.NOISY) {
      return Result.leftNoisy(
          "no threshold or 'for' duration that was tried stops its false positives");
    }
    Change smallest =
        Collections.min(
            decision.rejectedAfter(Obstacle.NOISY),
            Comparator.<Change, Boolean>comparing(each -> !each.hasMargin())
                .thenComparingInt(Change::steps));
    boolean detects =
        rule.score().detectsAnything() || !runs.incidentAlarms(candidates.current()).isEmpty();
    String cost =
        detects
            ? "would miss faults that it detects now"
            : "no fault here shows that it would still fire";
    return Result.leftNoisy(describe(smallest) + " would stop its false positives, but " + cost);
  }

  private Result notTightened(Decision<Change> decision, Obstacle obstacle) {
    if (obstacle == Obstacle.NO_GAIN) {
      return Result.of(List.of());
    }
    if (obstacle == Obstacle.NOT_CONFIRMED) {
      Change best = decision.rejectedAfter(Obstacle.NO_MARGIN).get(0);
      return Result.unchanged(
          "not tightened: %s was not significantly faster on the held-out seeds; try more seeds"
              .formatted(describe(best)));
    }
    return Result.unchanged(
        "not tightened: " + whyUnsafe(decision.rejectedAfter(Obstacle.NO_GAIN)));
  }

  private String whyUnsafe(List<Change> faster) {
    if (benign.isForApproached()
        || (benign.isThresholdApproached() && faster.stream().noneMatch(Change::keepsThreshold))) {
      return "a faster setting would leave too little margin for benign events";
    }
    return (benign.wasTrue()
            ? "no benign event kept its condition true for long"
            : "no benign event made its condition true")
        + ", so nothing shows that a faster setting is safe";
  }

  private List<String> caveats(Change change) {
    List<String> caveats = new ArrayList<>();
    if (!change.keepsThreshold()) {
      if (ExpressionTraits.isInMilliseconds(runs.rule().expression())) {
        caveats.add("the metric is in milliseconds");
      }
      if (rule.isThresholdAssumed()
          || (rule.facts().isPlanned() && rule.score().isAlwaysFiring())) {
        caveats.add(
            "the threshold fits the assumed traffic, sizes and latency; compare it with your own");
      }
    }
    if (!rule.facts().assumed().isEmpty()) {
      caveats.add(
          "rests on the assumed binding of " + String.join(", ", rule.facts().assumedMetrics()));
    }
    return caveats;
  }

  private String describe(Change change) {
    List<String> parts = new ArrayList<>();
    if (!change.keepsThreshold()) {
      parts.add(
          "a threshold of "
              + Quantities.number(candidates.values().get(change.setting().expression())));
    }
    if (!change.keepsFor()) {
      parts.add("'for: " + Durations.format(change.setting().forMillis()) + "'");
    }
    return String.join(" with ", parts);
  }

  /** The scores of the settings, of which the given one is marked as the best. */
  public SettingSweep sweep(Optional<RuleVariant> chosen) {
    return settings.sweep(chosen.flatMap(settings::settingOf));
  }

  /** Whether a setting was tried, and a slightly larger event would fire it. */
  public boolean lacksMargin(RuleVariant variant) {
    return settings.settingOf(variant).filter(each -> !benign.hasMargin(each)).isPresent();
  }

  /** The benign events that came nearest to the current threshold and {@code for}. */
  public List<Bound> bounds() {
    return rule.score().isAlwaysFiring() || rule.isHeartbeat()
        ? List.of()
        : benign.bounds(candidates.current());
  }
}
