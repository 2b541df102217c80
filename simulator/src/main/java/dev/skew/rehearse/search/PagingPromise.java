package dev.skew.rehearse.search;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Somebody is paged before users have been served badly for too long.
 *
 * @param grace how long that is
 * @param noise alerts that fire when nothing is wrong, and tell nobody anything
 */
record PagingPromise(Duration grace, Set<String> noise) implements Promise {

  PagingPromise {
    noise = Set.copyOf(noise);
  }

  @Override
  public List<String> expectations() {
    return List.of();
  }

  @Override
  public List<Breach> breaches(Trial trial) {
    return !trial.isStopped() && unpagedNanos(trial) > graceNanos() ? List.of(breach()) : List.of();
  }

  private Breach breach() {
    String words = PlacedFault.seconds(Math.toIntExact(grace.toSeconds()));
    return new Breach(
        "the SLO is violated for more than %s without a page".formatted(words),
        "{ measure: longest-unpaged-outage, comparator: at-most, value: %s }".formatted(words));
  }

  @Override
  public double closeness(Trial trial) {
    return Math.min(1, (double) unpagedNanos(trial) / graceNanos());
  }

  private long graceNanos() {
    return grace.toSeconds() * SimTime.SECOND;
  }

  private long unpagedNanos(Trial trial) {
    List<Alarm> alarms =
        trial.paging().alarms().stream().filter(each -> !noise.contains(each.alert())).toList();
    return trial.outages().stream().mapToLong(each -> each.unpagedNanos(alarms)).max().orElse(0);
  }

  /** Who could have kept it and did not, the nearest to it first. */
  List<SilentAlert> silent(Trial trial) {
    return trial.paging().silent().stream().filter(each -> !noise.contains(each.name())).toList();
  }
}
