package dev.skew.history.overlay;

import dev.skew.history.overlay.RuleResponse.Reach;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Observes at which times a fault fires a rule, and whether other rules on its service fire
 * instead.
 */
record OverlayObserver(RuleTrials trials, ServiceTrials service) {

  /** Low traffic explains the misses if at most this share of the other trials had as little. */
  private static final double MAX_EXCEPTIONS = 0.1;

  /** A rate is stated with one digit if that changes it by at most this share. */
  private static final double MAX_ROUNDING = 0.05;

  /** Returns empty if the misses may be due to the faults that were chosen, and not to the rule. */
  Optional<RuleResponse> confirmed() {
    if (!trials.missed().isEmpty()
        && (!trials.rule().isWindowFilled() || trials.missesByDesign())) {
      return Optional.empty();
    }
    return trials.firedShare() > 0 ? Optional.of(asTried()) : confirmNever();
  }

  /** The response at the start times alone. */
  RuleResponse asTried() {
    List<Long> missed = trials.missed();
    if (missed.isEmpty()) {
      return response(Reach.ALWAYS, "fires it at every time tried on the recorded traffic");
    }
    if (trials.firedShare() == 0) {
      return response(Reach.NEVER, "fires it at no time tried on the recorded traffic");
    }
    boolean pagesNobody =
        service.delivery().mayPage(trials.rule().rule())
            && missed.stream().allMatch(service::pagesNobodyAt);
    String times = new MissedTimes(trials.starts(), missed).describe();
    return response(
        Reach.AT_TIMES,
        (pagesNobody ? "pages nobody " : "does not fire it ") + times + lowTraffic());
  }

  /** Says which faults fire the original rule, but not this variant. Empty if there are none. */
  Optional<String> lossesFrom(RuleTrials original) {
    Effect effect = trials.effect();
    List<Double> sizes = effect.sizes();
    OptionalInt lost = trials.largestSizeLostFrom(original);
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    int kept = lost.getAsInt() + 1;
    return Optional.of(
        "it gives up faults on the recorded traffic that fire it now, up to "
            + effect.describe(sizes.get(lost.getAsInt()))
            + (kept < sizes.size()
                ? "; it still detects " + effect.describe(sizes.get(kept))
                : ""));
  }

  /** The start times are a sample, so "never" must also hold at the peak of a whole day or more. */
  private Optional<RuleResponse> confirmNever() {
    RequestRule rule = trials.rule();
    LongSummaryStatistics starts =
        trials.starts().stream().mapToLong(Long::longValue).summaryStatistics();
    long spanMillis =
        starts.getMax() - starts.getMin() + 2 * (WeekSlots.SLOT_MILLIS + rule.faultMillis());
    if (spanMillis < WeekSlots.DAY_MILLIS) {
      return Optional.empty();
    }
    WatchedTraffic.Peak peak = trials.traffic().peak();
    String rate = perSecond(peak.perSecond());
    if (rule.firesIn(trials.fault(trials.effect().largest(), peak.startMillis()))) {
      return Optional.of(
          response(
              Reach.AT_TIMES,
              "fires it at the recorded peak of " + rate + ", but at no other time tried"));
    }
    if (rule.hasFiredInHistory() || firesInAnotherFault(peak)) {
      return Optional.empty();
    }
    return Optional.of(
        response(
            Reach.NEVER,
            isAbsoluteErrors()
                ? "never fires it: recorded traffic peaks at " + rate
                : "never fires it, even at the recorded peak of " + rate));
  }

  private boolean isAbsoluteErrors() {
    return trials.effect() == Effect.ERRORS && trials.rule().reads().size() == 1;
  }

  /** A rule may be meant for a smaller fault, a far larger one, or one in several services. */
  private boolean firesInAnotherFault(WatchedTraffic.Peak peak) {
    RequestRule rule = trials.rule();
    Effect effect = trials.effect();
    long startOfAll =
        readsSeveralServices()
            ? new WatchedTraffic(rule, RecordedService.ALL).peak().startMillis()
            : peak.startMillis();
    return rule.firesIn(
            new OverlaidFault(
                RecordedService.ALL, effect, effect.extreme(), rule.faultFrom(startOfAll)))
        || effect.sizes().stream()
            .anyMatch(size -> rule.firesIn(trials.fault(size, peak.startMillis())));
  }

  private String lowTraffic() {
    double highest =
        trials.missed().stream().mapToDouble(trials.traffic()::rateAt).max().orElseThrow();
    List<Double> caught =
        trials.starts().stream().filter(trials::firesAt).map(trials.traffic()::rateAt).toList();
    double round = BigDecimal.valueOf(highest).round(new MathContext(1)).doubleValue();
    double limit = Math.abs(round - highest) <= MAX_ROUNDING * highest ? round : highest;
    double exceptions =
        (double) caught.stream().filter(rate -> rate <= highest).count() / caught.size();
    if (exceptions > MAX_EXCEPTIONS) {
      return "";
    }
    boolean isSteady =
        trials.missed().stream()
            .allMatch(start -> trials.traffic().rateAt(start) > (1 - MAX_ROUNDING) * highest);
    return ", when traffic is " + (isSteady ? "about " : "below ") + perSecond(limit);
  }

  private static String perSecond(double rate) {
    return BigDecimal.valueOf(rate).round(new MathContext(2)).stripTrailingZeros().toPlainString()
        + "/s";
  }

  private boolean readsSeveralServices() {
    return WatchedTraffic.of(trials.traffic().rule()).size() > 1;
  }

  private RuleResponse response(Reach reach, String finding) {
    String place = readsSeveralServices() ? " in " + trials.traffic().service().name() : "";
    String fault = trials.effect().describe(trials.effect().largest()) + place;
    return new RuleResponse(
        reach,
        fault,
        trials.firedShare(),
        trials.medianSeconds(),
        service.covers(trials),
        trials.rule().isAssumed(),
        fault + " " + finding);
  }
}
