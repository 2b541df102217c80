package dev.skew.map.response;

import dev.skew.judge.score.Detection;
import dev.skew.map.trial.ConditionPeriod;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one alert did in the runs of one fault.
 *
 * @param found its firings that the fault caused
 * @param firingRuns the number of runs in which it detected the fault
 */
record FaultRuns(
    NamedFault fault, RuleRuns rule, List<TrialOutcome> runs, Detection found, long firingRuns) {
  /** Shorter faults end before a rule can tell their course from their start. */
  private static final long BRIEF_MILLIS = 2 * 60_000;

  /** The faults that were injected in runs that had the series of the rule. */
  static List<FaultRuns> of(RuleRuns rule, Score score) {
    Map<NamedFault, List<TrialOutcome>> byFault = new TreeMap<>();
    for (TrialOutcome each : rule.outcomes()) {
      if (each.fault().isPresent()
          && !each.faultWindows().isEmpty()
          && rule.in(each).isEvaluated()) {
        byFault.computeIfAbsent(each.fault().get(), key -> new ArrayList<>()).add(each);
      }
    }
    Map<TrialOutcome.Key, TrialOutcome> idle = TrialOutcome.idleRuns(rule.outcomes());
    List<Score.AlarmSource> source = RuleRuns.alarmSources(List.of(rule));
    Predicate<TrialOutcome> fires =
        run -> Score.missed(run, idle.get(run.key()), source).size() < run.faultWindows().size();
    return byFault.entrySet().stream()
        .map(
            each ->
                new FaultRuns(
                    each.getKey(),
                    rule,
                    each.getValue(),
                    Objects.requireNonNull(score.detections().get(each.getKey())),
                    each.getValue().stream().filter(fires).count()))
        .toList();
  }

  String name() {
    return fault.label();
  }

  boolean everFires() {
    return found.detectedCount() > 0;
  }

  /** Each repetition of a fault has a window, and one alert can outlast them all. */
  boolean usuallyFires() {
    return 2 * firingRuns > runs.size();
  }

  /** The median time to fire, over the runs in which it fired. */
  double seconds() {
    return found.medianSeconds();
  }

  /** Whether the condition was usually true in the last third of the fault. */
  boolean holds() {
    return usually(
        run ->
            episodes(run)
                .anyMatch(each -> each.untilMillis() > end(run) - (end(run) - start(run)) / 3));
  }

  /** Whether the condition usually became true before the fault was cleared. */
  boolean startsInTime() {
    return usually(run -> episodes(run).findAny().isPresent());
  }

  private boolean usually(Predicate<TrialOutcome> test) {
    return 2 * runs.stream().filter(run -> isBrief(run) || test.test(run)).count() > runs.size();
  }

  boolean neverResolves() {
    return runs.stream()
        .allMatch(
            run ->
                end(run) < run.durationMillis()
                    && !run.isContinued()
                    && rule.alarms(run).stream()
                        .anyMatch(each -> each.isFiringAt(run.durationMillis())));
  }

  boolean firesAfterwards() {
    return runs.stream()
        .anyMatch(run -> rule.alarms(run).stream().anyMatch(each -> each.fromMillis() >= end(run)));
  }

  boolean isTrueAfterwards() {
    return runs.stream()
        .anyMatch(
            run ->
                rule.episodes(run, rule.candidates().own()).stream()
                    .anyMatch(each -> each.fromMillis() >= end(run)));
  }

  /** The longest time for which the condition was true. */
  long longestMillis() {
    return runs.stream().flatMap(this::episodes).mapToLong(ConditionPeriod::millis).max().orElse(0);
  }

  /** Whether the end of the fault ended the longest time for which the condition was true. */
  boolean isCutShort() {
    return runs.stream()
        .anyMatch(
            run ->
                episodes(run)
                    .max(Comparator.comparingLong(ConditionPeriod::millis))
                    .filter(each -> each.untilMillis() >= end(run))
                    .isPresent());
  }

  /**
   * Whether the condition keeps turning false, so that no length of the fault would fire the alert
   * reliably. One run is enough to show that rhythm. In others, a scrape can miss a reset by
   * chance.
   */
  boolean keepsResetting() {
    return !usuallyFires()
        && runs.stream().filter(run -> rule.alarms(run).isEmpty()).anyMatch(this::resetsInRhythm);
  }

  /** The two longest periods must be alike, because the periods of a back-off grow at first. */
  private boolean resetsInRhythm(TrialOutcome run) {
    long slack = 2 * rule.candidates().group().intervalMillis();
    long longest = episodes(run).mapToLong(ConditionPeriod::millis).max().orElse(0);
    return longest > slack
        && episodes(run)
            .filter(each -> each.untilMillis() < end(run) && each.millis() + slack >= longest)
            .collect(Collectors.groupingBy(ConditionPeriod::labels, Collectors.counting()))
            .values()
            .stream()
            .anyMatch(count -> count > 1);
  }

  /** The longest time for which the condition was true in the runs in which it did not fire. */
  long longestSilentMillis() {
    return runs.stream()
        .filter(run -> rule.alarms(run).isEmpty())
        .flatMap(this::episodes)
        .mapToLong(ConditionPeriod::millis)
        .max()
        .orElse(0);
  }

  /** Whether the condition turned false in every run, although the fault had lasted this long. */
  boolean resetsAfter(long millis) {
    return !everFires()
        && runs.stream()
            .allMatch(
                run ->
                    episodes(run)
                        .anyMatch(
                            each ->
                                each.untilMillis() > start(run) + millis
                                    && each.untilMillis() < end(run)));
  }

  /**
   * The harm before the first notification, as the median length of an outage in which as many
   * requests fail.
   */
  long outageMillis() {
    long[] each =
        runs.stream()
            .flatMap(
                run ->
                    run.results().get(rule.setIndex()).pages().stream()
                        .filter(
                            page -> page.rule() == rule.index() && page.firedMillis() >= start(run))
                        .limit(1)
                        .map(page -> outageMillis(run, page.atMillis())))
            .mapToLong(Long::longValue)
            .sorted()
            .toArray();
    return each.length == 0 ? 0 : each[(each.length - 1) / 2];
  }

  private static long outageMillis(TrialOutcome run, long untilMillis) {
    double usual = run.requests().between(start(run) / 2, start(run)).badShare();
    double share = run.requests().between(start(run), untilMillis).badShare() - usual;
    return Math.round(Math.max(0, share) * (untilMillis - start(run)) / 1_000) * 1_000;
  }

  ThresholdProximity proximity() {
    return ThresholdProximity.worstOf(
        runs.stream().map(each -> rule.in(each).proximity()).toList(),
        rule.candidates().threshold());
  }

  /** The periods in which the condition was true while the fault was present. */
  private Stream<ConditionPeriod> episodes(TrialOutcome run) {
    return rule.episodes(run, rule.candidates().own()).stream()
        .filter(each -> each.untilMillis() > start(run) && each.fromMillis() < end(run));
  }

  private static boolean isBrief(TrialOutcome run) {
    return end(run) - start(run) <= BRIEF_MILLIS;
  }

  private static long start(TrialOutcome run) {
    return run.faultWindows().get(0).startMillis();
  }

  private static long end(TrialOutcome run) {
    long cleared =
        run.faultWindows().stream().mapToLong(FaultWindow::clearedMillis).max().orElse(0);
    return Math.min(cleared, run.durationMillis());
  }
}
