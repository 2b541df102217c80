package dev.skew.map.coverage;

import dev.skew.map.trial.RaisedAlert;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** When one rule fired, notified and paged in the runs of one fault. */
final class ResponseTimes {
  // Milliseconds since the start of the fault, with one value for each run in which it happened.
  private final List<Long> fired = new ArrayList<>();
  private final List<Long> notified = new ArrayList<>();
  private final List<Long> paged = new ArrayList<>();
  private final List<Long> wentQuiet = new ArrayList<>();
  private int runs;
  private boolean endsBeforeDue = true;

  /**
   * Adds the alerts of the rule in one run, of which there can be none.
   *
   * @param quietAfterMillis when they had all resolved although the harm continued
   */
  void addRun(long faultStartMillis, List<RaisedAlert> alerts, OptionalLong quietAfterMillis) {
    runs++;
    endsBeforeDue &= alerts.stream().allMatch(RaisedAlert::endedBeforeDue);
    earliest(alerts, RaisedAlert::firedMillis).ifPresent(at -> fired.add(at - faultStartMillis));
    earliest(alerts, RaisedAlert::notifiedMillis)
        .ifPresent(at -> notified.add(at - faultStartMillis));
    earliest(alerts, RaisedAlert::pagedMillis).ifPresent(at -> paged.add(at - faultStartMillis));
    quietAfterMillis.ifPresent(wentQuiet::add);
  }

  Failure.Response response() {
    if (!paged.isEmpty()) {
      return paged.size() == runs ? Failure.Response.PAGES : Failure.Response.SOMETIMES;
    }
    return notified.isEmpty() ? Failure.Response.SILENT : Failure.Response.WARNS;
  }

  Failure.Firings firings() {
    return new Failure.Firings(fired.size(), endsBeforeDue);
  }

  /** The delay of the strongest response. The rule must have fired in at least one run. */
  long medianDelayMillis() {
    return switch (response()) {
      case PAGES, SOMETIMES -> median(paged);
      case WARNS -> median(notified);
      case SILENT -> median(fired);
    };
  }

  /** Returns empty unless the rule went quiet in more than half of the runs. */
  OptionalLong quietAfterMillis() {
    return 2 * wentQuiet.size() > runs ? OptionalLong.of(median(wentQuiet)) : OptionalLong.empty();
  }

  private static OptionalLong earliest(List<RaisedAlert> alerts, ToLongFunction<RaisedAlert> time) {
    return alerts.stream().mapToLong(time).filter(at -> at != RaisedAlert.NEVER).min();
  }

  /** The median, which for an even number of values is the lower of the two in the middle. */
  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }
}
