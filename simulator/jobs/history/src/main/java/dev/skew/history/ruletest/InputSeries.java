package dev.skew.history.ruletest;

import dev.skew.history.backtest.Sampling;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.math.BigInteger;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recorded samples on the regular grid of a test.
 *
 * @param items the values of each series in expanding notation
 */
record InputSeries(long intervalMillis, SortedMap<Labels, List<String>> items) {
  private static final int MAX_SERIES = 100;
  private static final int MAX_CHARACTERS = 20_000;

  /** promtool holds every position in memory, including those without a sample. */
  private static final long MAX_POSITIONS = 500_000;

  private static final int LINE_WIDTH = 100;

  /** Where samples lie in relation to evaluations. */
  enum Layout {
    /** The shortest, but Prometheus 2 then has one more sample in a window than Prometheus 3. */
    ALIGNED(1),
    /** Half a scrape interval earlier, so that no sample is on the edge of a window. */
    MIDWAY(2);

    private final int positionsPerScrape;

    Layout(int positionsPerScrape) {
      this.positionsPerScrape = positionsPerScrape;
    }
  }

  static InputSeries of(Excerpt excerpt, TestClock clock, long evaluationMillis, Layout layout)
      throws NoTestException {
    if (excerpt.size() > MAX_SERIES) {
      throw new NoTestException(
          "the alert depends on %d series, and a test holds at most %d; aggregate them in a recording rule"
              .formatted(excerpt.size(), MAX_SERIES));
    }
    long scrapeMillis = commonInterval(excerpt, evaluationMillis);
    SortedMap<Labels, List<String>> items = new TreeMap<>();
    for (Series each : excerpt.series()) {
      NavigableMap<Long, Double> values = resample(each, clock, scrapeMillis, layout);
      if (values.ceilingKey(MAX_POSITIONS) != null) {
        throw new NoTestException(
            "the rule reads too far back for samples that are %s apart"
                .formatted(Durations.format(scrapeMillis)));
      }
      items.put(each.labels(), ValueNotation.items(values));
    }
    InputSeries input = new InputSeries(scrapeMillis / layout.positionsPerScrape, items);
    int characters = input.yaml().length();
    if (characters > MAX_CHARACTERS) {
      throw new NoTestException(
          "its samples take %d kB, and a test holds at most %d kB; move long windows and large sums to a recording rule"
              .formatted((characters + 999) / 1000, MAX_CHARACTERS / 1000));
    }
    return input;
  }

  /**
   * The longest interval that divides that of the evaluations and, in whole seconds, of each
   * series.
   */
  private static long commonInterval(Excerpt excerpt, long evaluationMillis) {
    BigInteger common = BigInteger.valueOf(evaluationMillis);
    for (Series each : excerpt.series()) {
      long millis = Sampling.shortestInterval(List.of(each)).orElse(evaluationMillis);
      common = common.gcd(BigInteger.valueOf(Math.max(1, Math.round(millis / 1000.0)) * 1000));
    }
    return common.longValueExact();
  }

  /**
   * The last sample moves forward to the grid, so that the same evaluation sees it first. The
   * others keep their distance from it, so that jitter causes no gaps.
   */
  private static NavigableMap<Long, Double> resample(
      Series series, TestClock clock, long scrapeMillis, Layout layout) {
    Samples samples = Sampling.readAll(series);
    long lastMillis = samples.millisAt(samples.size() - 1);
    long lastScrape = Math.floorDiv(clock.timeOf(lastMillis) + scrapeMillis - 1, scrapeMillis);
    NavigableMap<Long, Double> values = new TreeMap<>();
    for (int i = 0; i < samples.size(); i++) {
      long scrape =
          lastScrape - Math.round((double) (lastMillis - samples.millisAt(i)) / scrapeMillis);
      long position = (scrape - 1) * layout.positionsPerScrape + 1;
      if (position >= 0) {
        values.put(position, clock.valueOf(series.labels(), samples.valueAt(i)));
      }
    }
    return values;
  }

  /** Parses the notation, so that rules see the same values as in promtool. */
  SeriesSource load() {
    ScriptStore store = new ScriptStore();
    items.forEach(
        (labels, values) ->
            store.load(labels.toString(), String.join(" ", values), intervalMillis, Mode.V3));
    return store;
  }

  /** The fields {@code interval} and {@code input_series} of a test. */
  String yaml() {
    StringBuilder text = new StringBuilder();
    text.append("  interval: ").append(Durations.format(intervalMillis)).append('\n');
    text.append("  input_series:\n");
    items.forEach(
        (labels, values) -> {
          text.append("  - series: ").append(YamlText.quoted(labels.toString())).append('\n');
          text.append("    values: '").append(folded(values)).append("'\n");
        });
    return text.toString();
  }

  /** YAML reads a line break between quotes as a space. */
  private static String folded(List<String> values) {
    StringBuilder text = new StringBuilder();
    int lineStart = 0;
    for (String value : values) {
      if (text.length() - lineStart + value.length() > LINE_WIDTH) {
        text.append("\n      ");
        lineStart = text.length();
      } else if (!text.isEmpty()) {
        text.append(' ');
      }
      text.append(value);
    }
    return text.toString();
  }
}
