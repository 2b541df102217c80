package dev.skew.map.trial;

import dev.skew.judge.score.Detection;
import dev.skew.judge.statistics.Interval;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import dev.skew.observe.alert.Firing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The quality of alarms over many runs.
 *
 * @param detections the detection per injected fault
 * @param truePositives alarms that started during a fault or its aftereffects
 * @param falsePositives all other alarms
 * @param baselineFalsePositives the false positives in fault-free runs
 * @param noise the false positives by source
 * @param isAlwaysFiring whether most fault-free runs ended with an alarm still firing
 * @param resetSeconds the times from the end of a fault to the end of an alarm that outlasted it;
 *     ascending
 */
public record Score(
    Map<NamedFault, Detection> detections,
    int truePositives,
    int falsePositives,
    int baselineFalsePositives,
    List<Noise> noise,
    boolean isAlwaysFiring,
    List<Double> resetSeconds) {

  /** A source of alarms: a rule, or a receiver of several rules. */
  @FunctionalInterface
  public interface AlarmSource {

    List<Firing> in(TrialOutcome outcome);

    /** The alarms of a run, including any that the start of a simulated cluster causes. */
    default List<Firing> includingStartup(TrialOutcome outcome) {
      return in(outcome);
    }

    /** How long the run had the series to raise these alarms. */
    default long observedMillis(TrialOutcome outcome) {
      return outcome.durationMillis();
    }

    /** The alarms that began during the fault and were not firing in the idle run of that seed. */
    default List<Firing> causedIn(TrialOutcome outcome, @Nullable TrialOutcome idle) {
      List<Firing> idleAlarms = idle == null ? List.of() : includingStartup(idle);
      return in(outcome).stream()
          .filter(alarm -> outcome.isDetectableAt(alarm.fromMillis()))
          .filter(
              alarm -> idleAlarms.stream().noneMatch(each -> each.isFiringAt(alarm.fromMillis())))
          .toList();
    }
  }

  /**
   * Scores alarms. One that also fires with the same seed and no fault is a false positive.
   *
   * @param outcomes fault runs with their idle runs, and other fault-free runs
   */
  public static Score of(List<TrialOutcome> outcomes, List<AlarmSource> sources) {
    Map<TrialOutcome.Key, TrialOutcome> idleRuns = TrialOutcome.idleRuns(outcomes);
    Map<NamedFault, Tally> tallies = new TreeMap<>();
    List<Double> resets = new ArrayList<>();
    int truePositives = 0;
    int falsePositives = 0;
    int inBaseline = 0;
    int baselineRuns = 0;
    int firingAtEnd = 0;
    for (TrialOutcome outcome : outcomes) {
      List<Firing> alarms = sources.stream().flatMap(each -> each.in(outcome).stream()).toList();
      if (outcome.fault().isEmpty()) {
        falsePositives += alarms.size();
        inBaseline += alarms.size();
        baselineRuns += sources.stream().anyMatch(each -> each.observedMillis(outcome) > 0) ? 1 : 0;
        firingAtEnd += alarms.stream().anyMatch(Firing::isOngoing) ? 1 : 0;
        continue;
      }
      List<Firing> caused = caused(outcome, idleRuns.get(outcome.key()), sources);
      truePositives += caused.size();
      falsePositives += alarms.size() - caused.size();
      Tally tally = tallies.computeIfAbsent(outcome.fault().get(), key -> new Tally());
      for (FaultWindow window : outcome.faultWindows()) {
        tally.add(window, caused, outcome.durationMillis());
        reset(window, caused).ifPresent(resets::add);
      }
    }
    Map<NamedFault, Detection> detections = new TreeMap<>();
    tallies.forEach((fault, tally) -> detections.put(fault, tally.detections()));
    List<Noise> noise = Noise.of(outcomes, sources);
    boolean isAlwaysFiring = 2 * firingAtEnd > baselineRuns;
    return new Score(
        detections,
        truePositives,
        falsePositives,
        inBaseline,
        noise,
        isAlwaysFiring,
        sorted(resets));
  }

  private static List<Firing> caused(
      TrialOutcome outcome, @Nullable TrialOutcome idle, List<AlarmSource> sources) {
    List<Firing> caused = new ArrayList<>();
    sources.forEach(source -> caused.addAll(source.causedIn(outcome, idle)));
    caused.sort(Comparator.comparingLong(Firing::fromMillis));
    return caused;
  }

  /** The faults of a run that no alarm detected. */
  public static List<FaultWindow> missed(
      TrialOutcome outcome, @Nullable TrialOutcome idle, List<AlarmSource> sources) {
    List<Firing> caused = caused(outcome, idle, sources);
    return outcome.faultWindows().stream()
        .filter(fault -> caused.stream().noneMatch(fault::isDetectedBy))
        .toList();
  }

  /** The seconds by which a fault's last alarm outlasted it. */
  private static Optional<Double> reset(FaultWindow fault, List<Firing> alarms) {
    return alarms.stream()
        .filter(each -> fault.episode().covers(each.fromMillis()))
        .filter(each -> each.untilMillis() > fault.recoveredMillis())
        .reduce((one, other) -> other)
        .map(
            last ->
                last.untilMillis() == Long.MAX_VALUE
                    ? Double.POSITIVE_INFINITY
                    : (last.untilMillis() - fault.recoveredMillis()) / 1000.0);
  }

  /** Accumulates the detections of one fault across runs. */
  private static final class Tally {

    private final List<Double> delays = new ArrayList<>();
    private final List<Double> undetected = new ArrayList<>();
    private int alarms;

    void add(FaultWindow fault, List<Firing> all, long endMillis) {
      List<Firing> detecting = all.stream().filter(fault::isDetectedBy).toList();
      double detectableSeconds = (fault.detectableUntil(endMillis) - fault.startMillis()) / 1000.0;
      double delay =
          detecting.isEmpty()
              ? Double.POSITIVE_INFINITY
              : (detecting.get(0).fromMillis() - fault.startMillis()) / 1000.0;
      delays.add(delay);
      undetected.add(Math.min(delay, detectableSeconds));
      alarms += detecting.size();
    }

    Detection detections() {
      return new Detection(sorted(delays), List.copyOf(undetected), alarms);
    }
  }

  /** The fraction of alarms that were true positives. */
  public Interval precision() {
    return Interval.ofProportion(truePositives, truePositives + falsePositives);
  }

  /** Alarms in a week without faults, with routine events at their weekly rates. */
  public Interval falseAlarmsPerWeek() {
    return Noise.total(noise);
  }

  /** The mean undetected time, summed over all faults. */
  public double undetectedSeconds() {
    return detections.values().stream().mapToDouble(Detection::meanUndetectedSeconds).sum();
  }

  public double undetectedSeconds(NamedFault fault) {
    Detection one = detections.get(fault);
    return one == null ? 0 : one.meanUndetectedSeconds();
  }

  /** How often a fault was detected. */
  public int detectedCount(NamedFault fault) {
    Detection one = detections.get(fault);
    return one == null ? 0 : one.detectedCount();
  }

  /** Whether a fault was detected more often than not. */
  public boolean usuallyDetects(NamedFault fault) {
    Detection one = detections.get(fault);
    return one != null && 2 * one.detectedCount() > one.total();
  }

  /**
   * The paired difference in undetected seconds from another score of the same runs, per fault;
   * omits faults with only one run.
   */
  public Map<NamedFault, Interval> undetectedDifference(Score other) {
    Map<NamedFault, Interval> longer = new TreeMap<>();
    detections.forEach(
        (fault, here) -> {
          Detection there = other.detections.get(fault);
          if (there != null && here.total() > 1) {
            double[] difference = new double[here.total()];
            Arrays.setAll(
                difference,
                i -> here.undetectedSeconds().get(i) - there.undetectedSeconds().get(i));
            longer.put(fault, Interval.ofMean(difference));
          }
        });
    return longer;
  }

  /** Whether there was no alarm at all. */
  public boolean isSilent() {
    return truePositives + falsePositives == 0;
  }

  /** Whether any fault was ever detected. */
  public boolean detectsAnything() {
    return detectedCount() > 0;
  }

  public double reset(int percent) {
    return Detection.percentile(resetSeconds, percent);
  }

  /** The detections of all faults together. */
  public int detectedCount() {
    return detections.values().stream().mapToInt(Detection::detectedCount).sum();
  }

  private static List<Double> sorted(List<Double> values) {
    return values.stream().sorted().toList();
  }
}
