package dev.skew.judge.evidence;

import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.List;

/**
 * What rules are judged on. A simulated run, a history, a fault laid over a history and the replay
 * of an incident all have this form.
 *
 * @param range the time to judge; the series can begin earlier
 */
public record Evidence(SeriesSource series, TimeRange range, Episodes episodes) {

  /** Creates evidence with one fault, which lasts until the end. */
  public static Evidence ofFault(SeriesSource series, TimeRange range, long faultMillis) {
    return new Evidence(
        series, range, Episodes.of(List.of(Episode.fault(faultMillis, range.toMillis()))));
  }

  /** The start of the first episode of a kind, or of the range if there is none. */
  public long startMillisOf(Episode.Kind kind) {
    return episodes.list().stream()
        .filter(each -> each.kind() == kind)
        .map(Episode::range)
        .findFirst()
        .orElse(range)
        .fromMillis();
  }

  /**
   * The harmful episodes that rules with data at some times could catch. An outage can take the
   * data with it, so data until shortly before an episode is enough.
   */
  public List<Episode> catchable(TimeRanges withData) {
    return episodes.harmful().stream()
        .filter(each -> range.includes(each.range().fromMillis()))
        .filter(
            each ->
                withData.millisWithin(
                        new TimeRange(each.window().fromMillis(), each.range().toMillis()))
                    > 0)
        .toList();
  }
}
