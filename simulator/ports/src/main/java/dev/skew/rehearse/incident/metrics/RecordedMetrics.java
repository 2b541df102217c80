package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The samples of an incident.
 *
 * @param source a file name, or a URL without credentials
 * @param fromMillis the start of the period to analyze, since the epoch
 * @param toMillis its end, inclusive
 * @param notes the notes on parts of the files that were left out
 * @param partial the warnings with which a server marked its responses as partial
 */
public record RecordedMetrics(
    String source,
    SeriesSource series,
    long fromMillis,
    long toMillis,
    List<String> notes,
    List<String> partial) {
  public RecordedMetrics(
      String source, SeriesSource series, long fromMillis, long toMillis, List<String> notes) {
    this(source, series, fromMillis, toMillis, notes, List.of());
  }

  public RecordedMetrics(String source, SeriesSource series, long fromMillis, long toMillis) {
    this(source, series, fromMillis, toMillis, List.of());
  }

  RecordedMetrics plusNotes(List<String> others) {
    List<String> all = Stream.concat(notes.stream(), others.stream()).toList();
    return new RecordedMetrics(source, series, fromMillis, toMillis, all, partial);
  }

  public RecordedMetrics withPartial(List<String> warnings) {
    return new RecordedMetrics(source, series, fromMillis, toMillis, notes, List.copyOf(warnings));
  }

  /** What partial responses mean for every result; empty if there were none. */
  public Optional<String> caveat() {
    return partial.stream()
        .findFirst()
        .map(
            warning ->
                "The metrics may be incomplete, and missing series look like an outage or less traffic. Query them again; the server warned: "
                    + YamlWriter.oneLine(warning, 200));
  }

  /** All samples of a store. */
  public static RecordedMetrics of(String source, TimeSeriesStore store) {
    return new RecordedMetrics(
        source, store, store.oldestMillis().orElse(0), store.newestMillis().orElse(0));
  }

  public RecordedMetrics between(long otherFromMillis, long otherToMillis) {
    return new RecordedMetrics(source, series, otherFromMillis, otherToMillis, notes, partial);
  }

  /** Excludes the series that have the matcher's label with a non-matching value. */
  public RecordedMetrics matching(LabelMatcher matcher) {
    return keeping(labels -> !labels.has(matcher.name()) || matcher.matches(labels));
  }

  RecordedMetrics keeping(Predicate<Labels> isKept) {
    SeriesSource filtered =
        (matchers, from, to) ->
            series.select(matchers, from, to).stream()
                .filter(each -> isKept.test(each.labels()))
                .toList();
    return new RecordedMetrics(source, filtered, fromMillis, toMillis, notes, partial);
  }
}
