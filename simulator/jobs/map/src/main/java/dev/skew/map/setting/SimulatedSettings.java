package dev.skew.map.setting;

import dev.skew.judge.setting.Candidate;
import dev.skew.judge.setting.Effect;
import dev.skew.judge.setting.Goal;
import dev.skew.judge.setting.Holdout;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.setting.SettingSource;
import dev.skew.judge.setting.SimulatedSupport;
import dev.skew.judge.setting.Support;
import dev.skew.map.setting.SettingSweep.ScoredVariant;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.monitoring.evidence.Part;
import dev.skew.observe.alert.Firing;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.Candidates.RuleVariant;
import dev.skew.rehearse.tune.rule.Candidates.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The settings of one rule in simulated runs. They are ranked on the first half of the seeds, and
 * the second half is held out. Noise counts in both.
 */
final class SimulatedSettings implements SettingSource<SimulatedSettings.Change> {

  private final JudgedRule rule;
  private final List<JudgedRule> peers;
  private final BenignEvidence benign;
  private final RuleRuns runs;
  private final RuleRuns heldOut;
  private final Candidates candidates;
  private final Map<Setting, ScoredVariant> tried = new LinkedHashMap<>();
  private final Map<Setting, Score> heldOutScores = new HashMap<>(); // never iterated

  /** The runs have evaluated every threshold, so the estimate of a change is already exact. */
  final class Change implements Candidate {
    private final Setting setting;
    private final Effect effect;

    private Change(Setting setting, Effect effect) {
      this.setting = setting;
      this.effect = effect;
    }

    Setting setting() {
      return setting;
    }

    int steps() {
      return tried(setting).variant().steps();
    }

    boolean keepsThreshold() {
      return setting.expression() == candidates.own();
    }

    boolean keepsFor() {
      return setting.forMillis() == runs.rule().forMillis();
    }

    boolean hasMargin() {
      return benign.hasMargin(setting);
    }

    @Override
    public Effect estimate() {
      return effect;
    }

    @Override
    public Effect measure() {
      return effect;
    }

    @Override
    public Holdout holdout() {
      Score before = heldOutScore(candidates.current());
      Score after = heldOutScore(setting);
      return new Holdout.OtherSeeds(
          after.undetectedSeconds() - before.undetectedSeconds(),
          after.falsePositives() - before.falsePositives(),
          List.copyOf(after.undetectedDifference(before).values()));
    }

    Proposal<Score> proposal(List<String> caveats) {
      return new Proposal<>(
          tried(setting).variant(),
          heldOutScore(candidates.current()),
          heldOutScore(setting),
          /* isHeldOut= */ true,
          benign.bounds(setting),
          caveats);
    }
  }

  SimulatedSettings(JudgedRule rule, List<JudgedRule> peers, BenignEvidence benign) {
    this.rule = rule;
    this.peers = peers;
    this.benign = benign;
    this.runs = rule.runs();
    this.heldOut = runs.half(/* isHeldOut= */ true);
    this.candidates = runs.candidates();
    RuleRuns selection = runs.half(/* isHeldOut= */ false);
    boolean isVaried = !rule.isHeartbeat() && !rule.readsAlerts() && runs.isEvaluated();
    for (Setting each : isVaried ? candidates.settings() : List.of(candidates.current())) {
      tried.put(each, new ScoredVariant(candidates.variant(each), selection.score(each)));
    }
  }

  @Override
  public boolean isNoisy() {
    return rule.isNoisy();
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  @Override
  public boolean isSilenceWanted() {
    return false;
  }

  @Override
  public List<Change> candidates(Goal goal, Part part) {
    if (goal != Goal.TIGHTEN) {
      return changes(1).map(this::looser).toList();
    }
    List<NamedFault> faults = ownFaults();
    return changes(-1)
        .map(each -> tighter(each, faults))
        .filter(each -> each.keepsThreshold() || !rule.isThresholdAssumed())
        .toList();
  }

  /** Settings that are only less sensitive (1) or only more sensitive (-1) than the current one. */
  private Stream<Setting> changes(int direction) {
    return tried.keySet().stream()
        .skip(1)
        .filter(each -> direction * (each.expression() - candidates.own()) >= 0)
        .filter(each -> direction * Long.compare(each.forMillis(), runs.rule().forMillis()) >= 0);
  }

  private Change looser(Setting setting) {
    List<Firing> incidents = runs.incidentAlarms(candidates.current());
    int lostIncidents = lostAmong(incidents, runs.incidentAlarms(setting));
    boolean isShownToFire =
        lostIncidents < incidents.size()
            || (detectsAimed(tried(setting).score()) && detectsAimed(heldOutScore(setting)));
    Support support = new SimulatedSupport(List.of(), benign.hasMargin(setting));
    return new Change(
        setting,
        new Effect(
            benign.isSilent(setting), isShownToFire, lostIncidents + lostFaults(setting), support));
  }

  /** The number of alarms during which no alarm of a changed rule starts. */
  static int lostAmong(List<Firing> before, List<Firing> after) {
    return (int)
        before.stream()
            .filter(each -> after.stream().noneMatch(other -> each.isFiringAt(other.fromMillis())))
            .count();
  }

  /**
   * A fault is not lost if a peer stands in or, on a built-in system, if it is aimed at other
   * rules.
   */
  private int lostFaults(Setting setting) {
    Score before = rule.score();
    List<Score> remaining = new ArrayList<>(List.of(runs.score(setting)));
    peers.stream()
        .filter(each -> each.canStandInFor(rule))
        .forEach(each -> remaining.add(each.score()));
    return (int)
        before.detections().keySet().stream()
            .filter(before::usuallyDetects)
            .filter(fault -> rule.facts().isOnOwnSystem() || rule.facts().isAimed(fault))
            .filter(
                fault ->
                    remaining.stream()
                        .allMatch(each -> each.detectedCount(fault) < before.detectedCount(fault)))
            .count();
  }

  private boolean detectsAimed(Score result) {
    return result.detections().keySet().stream()
        .anyMatch(each -> rule.facts().isAimed(each) && result.detectedCount(each) > 0);
  }

  /** A rule is not stretched to cover a fault that only other rules detect. */
  private List<NamedFault> ownFaults() {
    return rule.score().detections().keySet().stream()
        .filter(rule.facts()::isAimed)
        .filter(
            fault ->
                rule.score().usuallyDetects(fault)
                    || peers.stream().noneMatch(each -> each.score().usuallyDetects(fault)))
        .toList();
  }

  /** A more sensitive setting fires whenever the current one does, so it loses nothing. */
  private Change tighter(Setting setting, List<NamedFault> faults) {
    Score before = tried(candidates.current()).score();
    Score after = tried(setting).score();
    List<SimulatedSupport.Delay> delays =
        faults.stream()
            .filter(after::usuallyDetects)
            .map(
                fault ->
                    new SimulatedSupport.Delay(
                        before.undetectedSeconds(fault), after.undetectedSeconds(fault)))
            .toList();
    Support support = new SimulatedSupport(delays, benign.supportsTightening(setting));
    return new Change(setting, new Effect(benign.isSilent(setting), !delays.isEmpty(), 0, support));
  }

  @Override
  public List<Change> rank(List<Change> promising) {
    return Stream.concat(
            fastestFirst(promising.stream().filter(Change::hasMargin).toList()),
            promising.stream().filter(each -> !each.hasMargin()).sorted(orderWithoutMargin()))
        .toList();
  }

  /** Among those that are about as fast, the smallest change comes first. */
  private Stream<Change> fastestFirst(List<Change> changes) {
    ToDoubleFunction<Change> undetected = each -> tried(each.setting).undetectedSeconds();
    double fast =
        changes.stream().mapToDouble(undetected).min().orElse(0)
            + SimulatedSupport.MIN_GAIN_SECONDS;
    return changes.stream()
        .sorted(
            Comparator.<Change>comparingDouble(
                    each -> Math.max(fast, undetected.applyAsDouble(each)))
                .thenComparingInt(Change::steps)
                .thenComparingDouble(undetected));
  }

  /**
   * Most detections first, then those that keep {@code for} or else the threshold, then the one
   * furthest from the noise.
   */
  private Comparator<Change> orderWithoutMargin() {
    return Comparator.<Change>comparingInt(each -> -tried(each.setting).score().detectedCount())
        .thenComparing(each -> !each.keepsFor())
        .thenComparing(each -> !each.keepsThreshold())
        .thenComparingInt(each -> -each.steps());
  }

  @Override
  public List<Change> fallbacks(Change chosen, List<Change> runnersUp) {
    return runnersUp;
  }

  /** Returns empty if the variant was not tried, as with a corrected expression. */
  Optional<Setting> settingOf(RuleVariant variant) {
    return tried.keySet().stream()
        .filter(each -> tried(each).variant().equals(variant))
        .findFirst();
  }

  /** Leaves out other settings with false alerts on a history, whose pages were not counted. */
  SettingSweep sweep(Optional<Setting> chosen) {
    List<ScoredVariant> measured =
        tried.keySet().stream()
            .filter(
                each -> each.equals(candidates.current()) || !hasRecordedNoise(tried(each).score()))
            .map(this::tried)
            .toList();
    return SettingSweep.of(measured, chosen.map(this::tried));
  }

  static boolean hasRecordedNoise(Score score) {
    return score.noise().stream()
        .anyMatch(each -> each.event().equals(Noise.HISTORY) && each.firings() > 0);
  }

  private ScoredVariant tried(Setting setting) {
    return Objects.requireNonNull(tried.get(setting));
  }

  private Score heldOutScore(Setting setting) {
    return heldOutScores.computeIfAbsent(setting, heldOut::score);
  }
}
