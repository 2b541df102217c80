package dev.skew.history.backtest;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRanges;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a history lacks of the selectors that were requested.
 *
 * @param histograms the series with native histograms, which Skew cannot evaluate
 */
public record MissingData(List<Refused> refused, List<Partial> partial, List<Labels> histograms) {

  public static final MissingData NONE = new MissingData(List.of(), List.of(), List.of());

  /** A selector that exceeds a limit. Narrower ones are requested on their own. */
  public record Refused(List<LabelMatcher> matchers, String reason) {}

  /** When the responses for a selector, which also serve narrower ones, were partial. */
  public record Partial(List<LabelMatcher> matchers, TimeRanges times) {}

  public MissingData {
    refused = List.copyOf(refused);
    partial = List.copyOf(partial);
    histograms = List.copyOf(histograms);
  }

  List<String> refusalsOf(List<LabelMatcher> selector) {
    Stream<String> tooLarge =
        refused.stream()
            .filter(each -> Set.copyOf(each.matchers).equals(Set.copyOf(selector)))
            .map(Refused::reason);
    Stream<String> unsupported =
        histograms.stream()
            .filter(series -> selector.stream().allMatch(each -> each.matches(series)))
            .map(series -> series.metric() + " is a native histogram, which is not supported")
            .distinct();
    return Stream.concat(tooLarge, unsupported).toList();
  }

  TimeRanges partialTimesOf(List<LabelMatcher> selector) {
    return partial.stream()
        .filter(each -> selector.containsAll(each.matchers))
        .map(Partial::times)
        .reduce(TimeRanges.NONE, TimeRanges::union);
  }
}
