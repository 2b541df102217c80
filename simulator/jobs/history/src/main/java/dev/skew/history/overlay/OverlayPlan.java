package dev.skew.history.overlay;

import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the services, effects and start times to try. Work is counted in evaluations of one
 * series at one time, so that the choice is the same on every machine.
 */
final class OverlayPlan {

  /** The work that is allowed however small the backtest is. */
  private static final double MIN_WORK = 20e6;

  private static final double SHARE_OF_BACKTEST = 0.5;

  /** The work of selecting a series and finding its samples. */
  private static final int WORK_PER_SERIES = 100;

  private static final int WORK_PER_QUERY = 500;

  /** The largest size, and those on both sides of the smallest that pages. */
  private static final int SIZES_PER_START = 3;

  /**
   * The steps between start times, in half hours. The larger ones do not divide a day, so each day
   * has other times.
   */
  private static final List<Integer> STRIDES = List.of(1, 2, 5, 7, 13, 29);

  private static final int PROBES = 3;
  private static final int MAX_SERVICES = 10;

  private final TimeRange range;
  private final List<Long> halfHours;
  private final Map<RecordedService, List<WatchedTraffic>> watchers = new LinkedHashMap<>();
  private final Set<RecordedService> chosen = new HashSet<>(); // never iterated
  private final List<Target> targets = new ArrayList<>();
  private final double allowedWork;
  private double workPerStart;

  /** An effect on a service, with the rules that watch for it. */
  record Target(RecordedService service, Effect effect, List<Suitability> watchers) {
    Stream<RequestRule> rules() {
      return watchers.stream().map(each -> each.traffic().rule());
    }
  }

  OverlayPlan(List<RequestRule> rules, TimeRange range) {
    this.range = range;
    this.halfHours = WeekSlots.startsIn(range);
    this.allowedWork =
        Math.max(
            MIN_WORK, SHARE_OF_BACKTEST * rules.stream().mapToDouble(this::workOfBacktest).sum());
    List<List<WatchedTraffic>> byRule = rules.stream().map(this::busiestFirst).toList();
    byRule.stream()
        .flatMap(List::stream)
        .forEach(
            each -> watchers.computeIfAbsent(each.service(), key -> new ArrayList<>()).add(each));

    byRule.forEach(services -> choose(services.get(0).service()));
    watchers.forEach(
        (service, watching) -> {
          if (chosen.size() < MAX_SERVICES
              && (workPerStart + workOfStart(watching)) * startsAt(2) <= allowedWork) {
            choose(service);
          }
        });
  }

  List<Target> targets() {
    return List.copyOf(targets);
  }

  /** For each affordable half hour of the week, the latest time that suits the most rules. */
  List<Long> startsOf(Target target) {
    int stride =
        STRIDES.stream()
            .filter(each -> workPerStart * startsAt(each) <= allowedWork)
            .findFirst()
            .orElse(Collections.max(STRIDES));
    Map<Integer, Long> bySlot = new TreeMap<>();
    for (long start : halfHours) {
      if (readyAt(target, start) > 0) {
        bySlot.merge(
            WeekSlots.of(start),
            start,
            (later, earlier) ->
                readyAt(target, earlier) > readyAt(target, later) ? earlier : later);
      }
    }
    int first = bySlot.keySet().stream().findFirst().orElse(0);
    bySlot.keySet().removeIf(slot -> (slot - first) % stride != 0);
    return List.copyOf(bySlot.values());
  }

  private static long readyAt(Target target, long startMillis) {
    return target.rules().filter(each -> each.canStartAt(startMillis)).count();
  }

  private int startsAt(int stride) {
    return Math.min(halfHours.size(), WeekSlots.PER_WEEK) / stride;
  }

  private List<WatchedTraffic> busiestFirst(RequestRule rule) {
    List<Long> times = spreadStarts(rule).limit(PROBES).toList();
    return WatchedTraffic.of(rule).stream()
        .sorted(Comparator.comparingDouble(each -> -times.stream().mapToDouble(each::rateAt).sum()))
        .toList();
  }

  /** Recent start times at different times of day. */
  private Stream<Long> spreadStarts(RequestRule rule) {
    List<Long> starts =
        halfHours.stream().filter(rule::canStartAt).limit(WeekSlots.PER_WEEK).toList();
    int stride = starts.size() < WeekSlots.PER_DAY ? 1 : WeekSlots.PER_DAY / PROBES + 1;
    return IntStream.iterate(0, i -> i < starts.size(), i -> i + stride).mapToObj(starts::get);
  }

  private void choose(RecordedService service) {
    if (!chosen.add(service)) {
      return;
    }
    for (Effect effect : Effect.values()) {
      List<Suitability> suited =
          watchers.getOrDefault(service, List.of()).stream()
              .map(each -> suitability(each, effect))
              .filter(Suitability::holds)
              .toList();
      if (!suited.isEmpty()) {
        targets.add(new Target(service, effect, suited));
        workPerStart += workOfStart(suited.stream().map(Suitability::traffic).toList());
      }
    }
  }

  private Suitability suitability(WatchedTraffic traffic, Effect effect) {
    List<Long> probes =
        spreadStarts(traffic.rule()).filter(traffic::canStartAt).limit(PROBES).toList();
    return new Suitability(traffic, effect, probes);
  }

  private double workOfBacktest(RequestRule rule) {
    double series =
        rule.reads().stream()
            .mapToInt(
                read ->
                    rule.requests().select(read.metric().name(), read.selector().matchers()).size())
            .sum();
    return series * range.millis() / rule.intervalMillis();
  }

  private static double workOfStart(List<WatchedTraffic> watching) {
    double work = 0;
    for (WatchedTraffic each : watching) {
      RequestRule rule = each.rule();
      for (RequestRead read : rule.reads()) {
        int series =
            rule.requests()
                .select(read.metric().name(), read.metric().widen(read.selector().matchers()))
                .size();
        double steps = (double) (rule.faultMillis() + read.windowMillis()) / rule.intervalMillis();
        work += WORK_PER_QUERY + series * (WORK_PER_SERIES + steps);
      }
    }
    return SIZES_PER_START * work;
  }
}
