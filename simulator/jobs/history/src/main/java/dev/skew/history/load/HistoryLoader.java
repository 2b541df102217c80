package dev.skew.history.load;

import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.history.backtest.Gaps;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.MissingData;
import dev.skew.history.backtest.ReadPlan;
import dev.skew.history.backtest.Sampling;
import dev.skew.history.backtest.StaleMarkers;
import dev.skew.judge.evidence.Episodes;
import dev.skew.monitoring.api.ApiResponse;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.time.ClosedRange;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.job.MemoryLimit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Downloads the raw samples that rules read, with their staleness markers and gaps. */
public final class HistoryLoader {
  private static final long UP_STEP_MILLIS = 15_000;
  private static final long HOUR_MILLIS = 3_600_000;

  private static final long MINUTE_MILLIS = 60_000;
  private static final int MAX_EXAMPLE_SERIES = 1_000;
  private static final long EXAMPLE_MILLIS = 3 * MINUTE_MILLIS;

  private final PrometheusClient client;
  private final QuerySplitter queries;
  private final EvaluationSettings settings;
  private final MemoryLimit memory;
  private final Consumer<String> progress;
  private final TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
  private final StaleMarkers markers = new StaleMarkers(store);
  private final List<String> warnings = new ArrayList<>();

  /** Creates a loader for one call of {@link #load}. */
  public HistoryLoader(
      HistorySource.Server server,
      EvaluationSettings settings,
      MemoryLimit memory,
      Instant now,
      Consumer<String> progress) {
    this.client = server.client();
    this.queries = new QuerySplitter(server, now);
    this.settings = settings;
    this.memory = memory;
    this.progress = progress;
  }

  public History load(List<RuleGroup> groups, TimeRange range) {
    ReadPlan plan = new ReadPlan(groups, range, settings);
    List<ReadPlan.Read> reads = new ArrayList<>(plan.reads());
    List<MissingData.Refused> refused = new ArrayList<>();
    List<MissingData.Partial> partial = new ArrayList<>();
    long interval =
        groups.stream()
            .mapToLong(RuleGroup::intervalMillis)
            .min()
            .orElse(settings.intervalMillis());
    for (int i = 0; i < reads.size(); i++) {
      ReadPlan.Read read = reads.get(i);
      String position = "selector " + (i + 1) + " of " + reads.size();
      try {
        download(read, interval, position);
      } catch (SelectorTooLargeException e) {
        refused.add(new MissingData.Refused(read.matchers(), String.valueOf(e.getMessage())));
        warnings.add(
            read.selector() + " exceeds a limit of the server, so no rule that reads it is tested");
        reads.addAll(plan.within(read));
        reads
            .subList(i + 1, reads.size())
            .sort(Comparator.comparingLong(each -> each.range().fromMillis()));
      }
      partial.add(new MissingData.Partial(read.matchers(), queries.incomplete(read.selector())));
    }
    progress.accept("looking for gaps");
    Gaps gaps = findGaps(plan.evaluatedRange());
    loadExamples(reads, range.toMillis());
    return new History(
        client.endpoint().toString(),
        markers,
        range,
        settings,
        gaps.certain(),
        gaps.ambiguous().union(queries.incomplete()),
        new MissingData(refused, partial, queries.histograms()),
        Episodes.NONE,
        Stream.of(queries.warnings(), warnings, gaps.warnings(range))
            .flatMap(List::stream)
            .toList(),
        memory.using(usedBytes()));
  }

  private void download(ReadPlan.Read read, long interval, String position) {
    long earlierChunkBytes = store.chunkBytes();
    queries.samples(
        read.selector(),
        ClosedRange.includingEndOf(read.range()),
        (part, response) -> {
          // Selectors may overlap. The earliest read comes first, so a later one only repeats
          // samples.
          response.addTo(store, part.firstMillis());
          requireRoom(read, part.lastMillis(), store.chunkBytes() - earlierChunkBytes);
          report("loading " + position, read, part.lastMillis());
        });
    List<Series> series = store.select(read.matchers(), Long.MIN_VALUE, Long.MAX_VALUE);
    if (read.needsStaleness() && !series.isEmpty()) {
      long step =
          Math.max(
              1 + interval / 13,
              Math.min(interval, Sampling.shortestInterval(series).orElse(interval)));
      new StalenessProbe(queries, markers, read, settings.lookbackMillis(), step)
          .run(at -> report("checking staleness of " + position, read, at));
    }
  }

  private void requireRoom(ReadPlan.Read read, long reachedMillis, long chunkBytes) {
    long millis = Math.max(1, read.range().millis());
    double share = (double) (reachedMillis - read.range().fromMillis()) / millis;
    new MemoryForecast(memory, usedBytes(), chunkBytes, share)
        .require(
            read.selector(),
            fitting ->
                "use a range of at most "
                    + rounded((long) (fitting * millis))
                    + ", select fewer series");
  }

  private static String rounded(long millis) {
    long unit = millis < HOUR_MILLIS ? MINUTE_MILLIS : HOUR_MILLIS;
    return Durations.format(Math.max(1, millis / unit) * unit);
  }

  /** Where label matchers select nothing, other series of the metric show which values exist. */
  private void loadExamples(List<ReadPlan.Read> reads, long endMillis) {
    List<LabelMatcher> metrics =
        reads.stream()
            .filter(read -> read.matchers().size() > 1)
            .filter(read -> store.select(read.matchers(), Long.MIN_VALUE, Long.MAX_VALUE).isEmpty())
            .flatMap(read -> read.matchers().stream())
            .filter(
                each -> each.name().equals(Labels.NAME) && each.kind() == LabelMatcher.Kind.EQUAL)
            .filter(each -> !each.value().equals("ALERTS"))
            .distinct()
            .toList();
    for (LabelMatcher metric : metrics) {
      progress.accept("looking for other series of " + metric.value());
      ApiResponse examples = examplesOf(metric, endMillis);
      // No rule must see these few samples.
      examples
          .series()
          .keySet()
          .removeIf(series -> reads.stream().anyMatch(read -> read.selects(series)));
      if (memory.usedBytes() + usedBytes() < memory.limitBytes() / 10 * 9) {
        examples.addTo(store, Long.MIN_VALUE);
      }
    }
  }

  private ApiResponse examplesOf(LabelMatcher metric, long endMillis) {
    try {
      return client.range(
          "topk(%d, {%s})".formatted(MAX_EXAMPLE_SERIES, metric),
          new ClosedRange(endMillis - EXAMPLE_MILLIS, endMillis),
          MINUTE_MILLIS);
    } catch (HistoryException e) {
      return ApiResponse.of(Map.of());
    }
  }

  private long usedBytes() {
    return store.estimatedBytes() + markers.estimatedBytes();
  }

  private void report(String activity, ReadPlan.Read read, long reachedMillis) {
    memory.require(usedBytes(), read.selector());
    long percent =
        Math.min(
            100,
            100 * (reachedMillis - read.range().fromMillis()) / Math.max(1, read.range().millis()));
    progress.accept(
        activity + ", " + percent + " %, " + (usedBytes() >> 20) + " MiB: " + read.selector());
  }

  /** Where no loaded series has samples, {@code up} shows whether the server was running. */
  private Gaps findGaps(TimeRange range) {
    List<Series> all = store.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
    long interval =
        Math.min(settings.lookbackMillis() / 2, Sampling.shortestInterval(all).orElse(60_000));
    long threshold = Gaps.thresholdMillis(interval);
    TimeRanges presence = Sampling.presence(all, threshold);
    List<TimeRange> scrapes = new ArrayList<>();
    TimeRanges silent =
        TimeRanges.of(range).minus(presence.shift(0, interval)).coalesce(HOUR_MILLIS);
    try {
      for (TimeRange each : silent.list()) {
        queries.countSampled(
            "up",
            new ClosedRange(each.fromMillis() - threshold, each.toMillis() + threshold),
            UP_STEP_MILLIS,
            (part, response) -> {
              for (Samples samples : response.series().values()) {
                scrapes.addAll(Sampling.visibility(samples, 1).coalesce(threshold).list());
              }
            });
      }
    } catch (SelectorTooLargeException e) {
      warnings.add("cannot tell gaps from absent series: " + e.getMessage());
      scrapes.clear();
    }
    return Gaps.of(
        presence.union(new TimeRanges(scrapes)).coalesce(threshold),
        interval,
        range,
        !scrapes.isEmpty());
  }
}
