package dev.skew.rehearse.tune;

import dev.skew.rehearse.ledger.Estimate;
import dev.skew.rehearse.tune.Outcome.Presence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How good alarms are, over many futures.
 *
 * @param found for each fault that was there
 * @param right alarms that began while the fault, or what it left, was there
 * @param inVain all others
 * @param inVainOnQuiet those of futures in which nothing went wrong
 * @param noise the same by source
 * @param isAlwaysOn whether most of them ended with an alarm on: it comes by itself, and stays
 * @param resetSeconds from the end of a fault to that of its alarm, where one was left; ascending
 */
public record Score(
    Map<NamedFault, Found> found,
    int right,
    int inVain,
    int inVainOnQuiet,
    List<Noise> noise,
    boolean isAlwaysOn,
    List<Double> resetSeconds) {

  /** Who raises alarms: a rule, or somebody who is woken by several. */
  @FunctionalInterface
  interface Voice {

    List<Alarm> in(Outcome outcome);

    /** The same with the alarms that the start of a simulated cluster causes. */
    default List<Alarm> includingStartup(Outcome outcome) {
      return in(outcome);
    }

    /** For how long the run had the series to raise these alarms. */
    default long observedMillis(Outcome outcome) {
      return outcome.lastedMillis();
    }

    /** The alarms that began during the fault and were not firing in the idle run of that seed. */
    default List<Alarm> causedIn(Outcome outcome, @Nullable Outcome idle) {
      List<Alarm> anyway = idle == null ? List.of() : includingStartup(idle);
      return in(outcome).stream()
          .filter(alarm -> outcome.isSeenAt(alarm.fromMillis()))
          .filter(alarm -> anyway.stream().noneMatch(each -> each.isOnAt(alarm.fromMillis())))
          .toList();
    }
  }

  /**
   * How soon a fault was found.
   *
   * @param delaySeconds from its beginning to the first alarm, ascending; infinite where none came
   * @param blindSeconds for how long it was to be seen and nobody knew, in the order of the seeds
   * @param alarms that it raised altogether
   */
  public record Found(List<Double> delaySeconds, List<Double> blindSeconds, int alarms) {

    public int times() {
      return (int) delaySeconds.stream().filter(Double::isFinite).count();
    }

    public int of() {
      return delaySeconds.size();
    }

    public double meanBlindSeconds() {
      return blindSeconds.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }

    public Interval recall() {
      return Interval.ofShare(times(), of());
    }

    /** By nearest rank, with those that were never found as the slowest. */
    public double delay(int percent) {
      return percentile(delaySeconds, percent);
    }

    /** How often it began again, for each time that it was found. */
    public double flaps() {
      return times() == 0 ? 0 : (double) (alarms - times()) / times();
    }
  }

  /**
   * Judges alarms. One that the same seed raises without a fault as well is about none.
   *
   * @param outcomes with faults, each with its quiet twin, and quiet ones
   */
  static Score of(List<Outcome> outcomes, List<Voice> voices) {
    Map<Outcome.Key, Outcome> twins = Outcome.idleRuns(outcomes);
    Map<NamedFault, Tally> tallies = new TreeMap<>();
    List<Double> resets = new ArrayList<>();
    int right = 0;
    int inVain = 0;
    int onQuiet = 0;
    int quietRuns = 0;
    int onAtEnd = 0;
    for (Outcome outcome : outcomes) {
      List<Alarm> alarms = voices.stream().flatMap(each -> each.in(outcome).stream()).toList();
      if (outcome.fault().isEmpty()) {
        inVain += alarms.size();
        onQuiet += alarms.size();
        quietRuns += voices.stream().anyMatch(each -> each.observedMillis(outcome) > 0) ? 1 : 0;
        onAtEnd += alarms.stream().anyMatch(Alarm::isLasting) ? 1 : 0;
        continue;
      }
      List<Alarm> caused = caused(outcome, twins.get(outcome.key()), voices);
      right += caused.size();
      inVain += alarms.size() - caused.size();
      Tally tally = tallies.computeIfAbsent(outcome.fault().get(), key -> new Tally());
      for (Presence presence : outcome.presences()) {
        tally.add(presence, caused, outcome.lastedMillis());
        reset(presence, caused).ifPresent(resets::add);
      }
    }
    Map<NamedFault, Found> found = new TreeMap<>();
    tallies.forEach((fault, tally) -> found.put(fault, tally.found()));
    return new Score(
        found,
        right,
        inVain,
        onQuiet,
        Noise.of(outcomes, voices),
        2 * onAtEnd > quietRuns,
        sorted(resets));
  }

  private static List<Alarm> caused(Outcome outcome, @Nullable Outcome twin, List<Voice> voices) {
    List<Alarm> caused = new ArrayList<>();
    voices.forEach(voice -> caused.addAll(voice.causedIn(outcome, twin)));
    caused.sort(Comparator.comparingLong(Alarm::fromMillis));
    return caused;
  }

  /** Faults of a future that no alarm is about. */
  static List<Presence> missed(Outcome outcome, @Nullable Outcome twin, List<Voice> voices) {
    List<Alarm> caused = caused(outcome, twin, voices);
    return outcome.presences().stream()
        .filter(fault -> caused.stream().noneMatch(fault::isDetectedBy))
        .toList();
  }

  /** Seconds that the last alarm of a fault outlived it. */
  private static Optional<Double> reset(Presence fault, List<Alarm> alarms) {
    return alarms.stream()
        .filter(each -> !fault.isOpen() && fault.isSeenAt(each.fromMillis()))
        .filter(each -> each.untilMillis() > fault.overMillis())
        .reduce((one, other) -> other)
        .map(
            last ->
                last.untilMillis() == Long.MAX_VALUE
                    ? Double.POSITIVE_INFINITY
                    : (last.untilMillis() - fault.overMillis()) / 1000.0);
  }

  /** What one fault did, future after future. */
  private static final class Tally {

    private final List<Double> delays = new ArrayList<>();
    private final List<Double> blind = new ArrayList<>();
    private int alarms;

    void add(Presence fault, List<Alarm> all, long endMillis) {
      List<Alarm> about = all.stream().filter(fault::isDetectedBy).toList();
      double lasted = (fault.seenUntil(endMillis) - fault.beganMillis()) / 1000.0;
      double delay =
          about.isEmpty()
              ? Double.POSITIVE_INFINITY
              : (about.get(0).fromMillis() - fault.beganMillis()) / 1000.0;
      delays.add(delay);
      blind.add(Math.min(delay, lasted));
      alarms += about.size();
    }

    Found found() {
      return new Found(sorted(delays), List.copyOf(blind), alarms);
    }
  }

  /** The share of all alarms that were right. */
  public Interval precision() {
    return Interval.ofShare(right, right + inVain);
  }

  /** Alarms in a week without faults, with routine events at their weekly rates. */
  public Interval falseAlarmsPerWeek() {
    return Noise.total(noise);
  }

  /** Seconds for which a fault is to be seen and nobody knows, of all kinds of faults together. */
  public double blindSeconds() {
    return found.values().stream().mapToDouble(Found::meanBlindSeconds).sum();
  }

  double blindSeconds(NamedFault fault) {
    Found one = found.get(fault);
    return one == null ? 0 : one.meanBlindSeconds();
  }

  /** How often a fault was detected. */
  int times(NamedFault fault) {
    Found one = found.get(fault);
    return one == null ? 0 : one.times();
  }

  /** Whether a fault was detected more often than not. */
  boolean usuallyDetects(NamedFault fault) {
    Found one = found.get(fault);
    return one != null && 2 * one.times() > one.of();
  }

  /**
   * How many seconds longer each kind of fault goes unnoticed than by other alarms in the same
   * futures, seed by seed; without kinds that one future had.
   */
  Map<NamedFault, Estimate> longerBlindThan(Score other) {
    Map<NamedFault, Estimate> longer = new TreeMap<>();
    found.forEach(
        (fault, here) -> {
          Found there = other.found.get(fault);
          if (there != null && here.of() > 1) {
            double[] difference = new double[here.of()];
            Arrays.setAll(difference, i -> here.blindSeconds.get(i) - there.blindSeconds.get(i));
            longer.put(fault, Estimate.of(difference));
          }
        });
    return longer;
  }

  /** Whether there was no alarm at all. */
  boolean isSilent() {
    return right + inVain == 0;
  }

  /** Whether any fault was ever found. */
  public boolean findsAnything() {
    return found.values().stream().anyMatch(each -> each.times() > 0);
  }

  public double reset(int percent) {
    return percentile(resetSeconds, percent);
  }

  private static List<Double> sorted(List<Double> values) {
    return values.stream().sorted().toList();
  }

  private static double percentile(List<Double> sorted, int percent) {
    int rank = (percent * sorted.size() + 99) / 100;
    return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(1, rank) - 1);
  }
}
