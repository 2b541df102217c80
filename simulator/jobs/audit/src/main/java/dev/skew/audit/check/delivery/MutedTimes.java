package dev.skew.audit.check.delivery;

import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.TimeInterval;
import dev.skew.observe.pager.TimeInterval.Field;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the routes whose time intervals leave them no time to send. */
final class MutedTimes {
  private static final int DAY_MINUTES = 24 * 60;

  /** Earlier years have passed. The audit reads no clock, so that its results stay the same. */
  private static final int FIRST_CURRENT_YEAR = 2027;

  private MutedTimes() {}

  static boolean isAlwaysMuted(Route route) {
    return hasNoActiveTime(route) || coverWeek(route.muteIntervals());
  }

  private static boolean hasNoActiveTime(Route route) {
    return !route.activeIntervals().isEmpty()
        && route.activeIntervals().stream()
            .filter(each -> !route.muteIntervals().contains(each))
            .flatMap(each -> each.periods().stream())
            .allMatch(each -> hasPassed(each) || cover(route.muteIntervals(), each));
  }

  private static boolean hasPassed(TimeInterval.Period period) {
    List<TimeInterval.Range> years = period.fields().get(Field.YEARS);
    return years != null && years.stream().allMatch(each -> each.last() < FIRST_CURRENT_YEAR);
  }

  private static boolean cover(List<TimeInterval> intervals, TimeInterval.Period period) {
    List<TimeInterval.Period> weekly = inZoneOf(period, intervals);
    return IntStream.range(0, 7)
        .allMatch(
            day -> minutesOf(day, List.of(period)).stream().allMatch(minutesOf(day, weekly)::get));
  }

  private static boolean coverWeek(List<TimeInterval> intervals) {
    return weeklyPeriods(intervals).anyMatch(each -> fillWeek(inZoneOf(each, intervals)));
  }

  /** A day that ends at 23:59 counts as whole. */
  private static boolean fillWeek(List<TimeInterval.Period> weekly) {
    return IntStream.range(0, 7)
        .allMatch(day -> minutesOf(day, weekly).nextClearBit(0) >= DAY_MINUTES - 1);
  }

  /** Only weekly periods of the same time zone are compared. */
  private static List<TimeInterval.Period> inZoneOf(
      TimeInterval.Period period, List<TimeInterval> intervals) {
    return weeklyPeriods(intervals)
        .filter(each -> each.location().equals(period.location()))
        .toList();
  }

  private static Stream<TimeInterval.Period> weeklyPeriods(List<TimeInterval> intervals) {
    return intervals.stream()
        .flatMap(each -> each.periods().stream())
        .filter(each -> List.of(Field.TIMES, Field.WEEKDAYS).containsAll(each.fields().keySet()));
  }

  private static BitSet minutesOf(int day, List<TimeInterval.Period> periods) {
    BitSet minutes = new BitSet();
    for (TimeInterval.Period period : periods) {
      List<TimeInterval.Range> days =
          period.fields().getOrDefault(Field.WEEKDAYS, List.of(new TimeInterval.Range(0, 6)));
      List<TimeInterval.Range> times =
          period
              .fields()
              .getOrDefault(Field.TIMES, List.of(new TimeInterval.Range(0, DAY_MINUTES - 1)));
      if (days.stream().anyMatch(each -> each.first() <= day && day <= each.last())) {
        times.forEach(each -> minutes.set(each.first(), each.last() + 1));
      }
    }
    return minutes;
  }
}
