package dev.skew.training.review;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.UserImpact;
import dev.skew.rehearse.measure.ResponseLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the periods in which users were affected. The monitor decides whether they were. It judges
 * a trailing window, so the times come from the requests of each second.
 */
record ImpactFinder(
    DrillMonitor monitor, ResponseLog responses, List<Change> changes, long endNanos) {

  /** A recovery or a change of level that is shorter is not reported. */
  private static final int LASTING_SECONDS = 60;

  /** Requests can succeed for this long by chance. */
  private static final int CHANCE_SECONDS = 5;

  private record Sample(int second, UserImpact impact) {}

  /** Returns empty if the monitor never knew the impact. */
  Optional<List<ImpactPeriod>> periods() {
    List<Sample> known =
        IntStream.rangeClosed(1, Math.toIntExact(endNanos / SimTime.SECOND))
            .boxed()
            .flatMap(second -> sampleAt(second).stream())
            .toList();
    if (known.isEmpty()) {
      return Optional.empty();
    }
    Sample latest = last(known);
    return Optional.of(
        episodes(known).stream().map(each -> period(each, !last(each).equals(latest))).toList());
  }

  private Optional<Sample> sampleAt(int second) {
    return monitor.impactAt(second * SimTime.SECOND).map(impact -> new Sample(second, impact));
  }

  /** The samples with an impact, split at each lasting recovery. */
  private static List<List<Sample>> episodes(List<Sample> samples) {
    List<List<Sample>> episodes = new ArrayList<>();
    int healthySeconds = LASTING_SECONDS;
    for (Sample each : samples) {
      if (each.impact().level() == UserImpact.Level.NONE) {
        healthySeconds++;
        continue;
      }
      if (healthySeconds >= LASTING_SECONDS) {
        episodes.add(new ArrayList<>());
      }
      last(episodes).add(each);
      healthySeconds = 0;
    }
    return episodes;
  }

  private ImpactPeriod period(List<Sample> episode, boolean isOver) {
    Sample first = episode.get(0);
    int earliest = Math.max(0, first.second() - first.impact().seconds());
    int latest = last(episode).second();
    List<Integer> failing =
        IntStream.range(earliest, latest).filter(this::hasFailures).boxed().toList();
    int from = failing.isEmpty() ? earliest : failing.get(0);
    int to =
        failing.isEmpty() || !isOver
            ? latest
            : recoverySecond(limitToResolution(from, last(failing) + 1));
    ResponseLog.Count worst =
        Collections.min(
            responses.counts(from, to),
            Comparator.comparingDouble(ResponseLog.Count::successRatio));
    return new ImpactPeriod(
        from * SimTime.SECOND,
        isOver ? to * SimTime.SECOND : endNanos,
        isOver,
        worst,
        shifts(episode));
  }

  /**
   * The score tolerates a few failures just after a resolution, so they do not extend the impact.
   */
  private int limitToResolution(int from, int to) {
    long toNanos = to * SimTime.SECOND;
    long resolvedNanos =
        monitor.faults().stream()
            .filter(each -> each.startNanos() < toNanos)
            .mapToLong(HiddenFault::resolvedNanos)
            .max()
            .orElse(toNanos);
    long resolved = resolvedNanos / SimTime.SECOND;
    boolean isNear = resolved > from && resolvedNanos > toNanos - HiddenFault.STABLE_NANOS;
    return isNear ? Math.toIntExact(Math.min(to, resolved)) : to;
  }

  /** A few successes just before a change do not show that the recovery came first. */
  private int recoverySecond(int afterLastFailure) {
    return changes.stream()
        .filter(each -> each.failure().isEmpty())
        .mapToInt(each -> Math.toIntExact(each.atNanos() / SimTime.SECOND))
        .filter(second -> Math.abs(second - afterLastFailure) <= CHANCE_SECONDS)
        .limit(1)
        .reduce(afterLastFailure, Math::max);
  }

  private boolean hasFailures(int second) {
    return responses.counts(second, second + 1L).stream().anyMatch(each -> each.failed() > 0);
  }

  private static List<ImpactPeriod.Shift> shifts(List<Sample> episode) {
    List<ImpactPeriod.Shift> levels = new ArrayList<>();
    Sample since = episode.get(0);
    for (Sample each : episode) {
      UserImpact.Level level = each.impact().level();
      if (level != since.impact().level()) {
        since = each;
      }
      boolean isNew = levels.isEmpty() || last(levels).level() != level;
      if (isNew && each.second() - since.second() >= LASTING_SECONDS) {
        levels.add(new ImpactPeriod.Shift(since.second() * SimTime.SECOND, level));
      }
    }
    return levels.stream().skip(1).toList();
  }

  private static <T> T last(List<T> list) {
    return list.get(list.size() - 1);
  }
}
