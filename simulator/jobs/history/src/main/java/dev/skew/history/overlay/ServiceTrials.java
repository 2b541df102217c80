package dev.skew.history.overlay;

import dev.skew.history.overlay.OverlayRouting.RuleAlerts;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Delays;
import dev.skew.observe.alert.Firing;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * All rules that watch for one effect on one service.
 *
 * @param isComplete whether every rule that may page is known to watch these requests
 */
record ServiceTrials(
    OverlayPlan.Target target,
    List<RuleTrials> rules,
    OverlayRouting delivery,
    boolean isComplete) {

  /** These trials, with the trials of a variant in place of those of its rule. */
  ServiceTrials replacing(RuleTrials original, RuleTrials variant) {
    return new ServiceTrials(
        target,
        rules.stream().map(each -> each.equals(original) ? variant : each).toList(),
        delivery,
        isComplete);
  }

  boolean pagesNobodyAt(long startMillis) {
    return isComplete
        && arePagingRulesTriedAt(startMillis)
        && !pages(startMillis, target.effect().largest());
  }

  /** Whether other rules that are at least as urgent fire whenever this one does not. */
  boolean covers(RuleTrials own) {
    Severity severity = Severity.of(own.rule().rule());
    List<RuleTrials> others =
        rules.stream()
            .filter(each -> Severity.of(each.rule().rule()).compareTo(severity) >= 0)
            .filter(each -> !each.equals(own))
            .toList();
    List<Long> uncovered =
        own.missed().stream()
            .filter(start -> others.stream().noneMatch(each -> each.firesAt(start)))
            .toList();

    // A rule with a longer window cannot be tried at a few times, such as just before a gap.
    return 2 * uncovered.size() < own.missed().size()
        && uncovered.stream()
            .noneMatch(start -> others.stream().allMatch(each -> each.wasTriedAt(start)));
  }

  Overlay overlay() {
    List<Overlay.Trial> trials = new ArrayList<>();
    int guess = target.effect().sizes().size() / 2;
    for (long start :
        rules.stream().flatMap(each -> each.starts().stream()).distinct().sorted().toList()) {
      Delays delays = delaysAt(start, target.effect().largest());
      if (delays.isPaged() || arePagingRulesTriedAt(start)) {
        List<Integer> paging = sizesThatPage(start, delays.isPaged(), guess);
        trials.add(new Overlay.Trial(start, delays, paging));
        guess = paging.isEmpty() ? guess : paging.get(0);
      }
    }
    boolean isAssumed = rules.stream().anyMatch(each -> each.rule().isAssumed());
    return new Overlay(target.service(), target.effect(), trials, isComplete, isAssumed);
  }

  private List<Integer> sizesThatPage(long startMillis, boolean largestPages, int guess) {
    List<Double> sizes = target.effect().sizes();
    if (rules.stream().anyMatch(RuleTrials::mayBeBand)) {
      return IntStream.range(0, sizes.size())
          .filter(index -> pages(startMillis, sizes.get(index)))
          .boxed()
          .toList();
    }
    return largestPages
        ? IntStream.range(smallestThatPages(startMillis, guess), sizes.size()).boxed().toList()
        : List.of();
  }

  /** Searches from the index that was found at the previous start, which is usually right again. */
  private int smallestThatPages(long startMillis, int guess) {
    List<Double> sizes = target.effect().sizes();
    int index = guess;
    while (!pages(startMillis, sizes.get(index))) {
      index++;
    }
    while (index <= guess && index > 0 && pages(startMillis, sizes.get(index - 1))) {
      index--;
    }
    return index;
  }

  private boolean arePagingRulesTriedAt(long startMillis) {
    return rules.stream()
        .allMatch(each -> each.wasTriedAt(startMillis) || !delivery.mayPage(each.rule().rule()));
  }

  private boolean pages(long startMillis, double size) {
    return delaysAt(startMillis, size).isPaged();
  }

  private Delays delaysAt(long startMillis, double size) {
    return delivery.of(Episode.fault(startMillis, Firing.OPEN), alertsAt(startMillis, size));
  }

  private List<RuleAlerts> alertsAt(long startMillis, double size) {
    return rules.stream()
        .map(each -> new RuleAlerts(each.rule().rule(), each.alertsAt(startMillis, size)))
        .toList();
  }
}
