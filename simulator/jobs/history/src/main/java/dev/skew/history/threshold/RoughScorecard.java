package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.judge.score.Catches;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Estimates a {@link Scorecard} quickly enough for the millions of firings in a sweep. A chart
 * marks its figures as estimates. It follows the grouping and the timers of a route, but no
 * inhibition or time interval, and takes groups to flush at multiples of their interval.
 */
final class RoughScorecard {

  /** Bounds the memory for a setting that is far beyond any budget. */
  private static final int MAX_SEPARATE_PAGES = 2_000;

  /** Bounds the memory for a route with a very short {@code group_interval}. */
  private static final long MIN_INTERVAL_MILLIS = 60_000;

  /** The incidents and the Alertmanager group of the alert on one series. */
  record Alert(Episodes episodes, Route.Grouping grouping, Labels group) {

    static Alert on(Labels series, Scoring scoring) {
      Routing routing = scoring.routed().routing();
      Labels alert = ScopeLabels.of(scoring.written().rule(), Labels.EMPTY).ofAlert(series);
      List<Route> routes = routing.routesOf(alert);
      Route route =
          routes.stream()
              .filter(each -> PagingPolicy.isPaging(routing, each.receiver(), alert))
              .findFirst()
              .or(() -> routes.stream().findFirst())
              .orElse(routing.root());
      return new Alert(scoring.episodes().of(series), route.grouping(), route.grouping().of(alert));
    }
  }

  private final TimeRange range;
  private final TimeRanges tested;
  private final Catches catches;

  /** The times of the false pages of earlier groups. */
  private long[] earlierPages = new long[0];

  private Labels group = Labels.EMPTY;
  private long intervalMillis = MIN_INTERVAL_MILLIS;

  /** The intervals in which the current group has a false page, counted from the start. */
  private final BitSet pages = new BitSet();

  RoughScorecard(Scoring scoring) {
    this.range = scoring.history().range();
    this.tested = scoring.tested();
    this.catches = new Catches(scoring.expected());
  }

  /** The alerts of one group share their pages if they are added in a row. */
  void add(Alert alert, long pendingMillis, TimeRange times) {
    Firing firing = Firing.of(times.fromMillis(), times.toMillis(), pendingMillis);
    if (alert.episodes.excuse(firing)) {
      catches.add(alert.episodes, firing, firing.fromMillis());
    } else if (times.millis() >= alert.grouping.waitMillis()) {
      // An alert that lasts exactly group_wait races with the first flush, so it may page.
      addFalsePage(alert, times.fromMillis());
    }
    long repeatMillis = alert.grouping.repeatPeriodMillis();
    long sentMillis = times.fromMillis() + alert.grouping.waitMillis();
    for (long at = sentMillis + repeatMillis; at < times.toMillis(); at += repeatMillis) {
      if (!alert.episodes.excused().contains(at)) {
        addFalsePage(alert, at);
      }
    }
  }

  private void addFalsePage(Alert alert, long atMillis) {
    if (!tested.contains(atMillis)) {
      return;
    }
    if (pages.isEmpty()
        || (earlierPages.length < MAX_SEPARATE_PAGES && !group.equals(alert.group))) {
      startGroup(alert);
    }
    pages.set((int) ((atMillis - range.fromMillis()) / intervalMillis));
  }

  LongStream falsePageTimes() {
    LongStream times =
        pages.stream().mapToLong(interval -> range.fromMillis() + interval * intervalMillis);
    return LongStream.concat(LongStream.of(earlierPages), times).filter(range::includes);
  }

  private void startGroup(Alert alert) {
    earlierPages = falsePageTimes().toArray();
    pages.clear();
    group = alert.group;
    intervalMillis = Math.max(MIN_INTERVAL_MILLIS, alert.grouping.intervalMillis());
  }

  /**
   * The estimate as a tally, only for figures that are marked as estimates. It does not tell
   * undecided pages from noise.
   */
  Tally unmeasured() {
    return catches.tally(range, (int) falsePageTimes().count(), 0, tested.millisWithin(range));
  }
}
