package dev.skew.alerts;

import dev.skew.history.load.HistoryInputs;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.load.HistoryTime;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import dev.skew.runs.job.OptionStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A public series with the columns time, value and label, where 1 marks an anomaly. */
record LabeledSeries(
    NavigableMap<Long, Double> values, List<TimeRange> incidents, long stepMillis) {

  private static final long MINUTE_MILLIS = 60_000;

  static LabeledSeries read(Path file) throws IOException {
    NavigableMap<Long, Double> values = new TreeMap<>();
    List<Long> anomalous = new ArrayList<>();
    for (String line : Files.readAllLines(file).stream().skip(1).toList()) {
      String[] cells = line.replace("\"", "").split(",", -1);
      if (cells.length == 3 && !cells[1].isEmpty()) {
        long at = HistoryTime.parse(file.toString(), cells[0], 0);
        values.put(at, Double.valueOf(cells[1]));
        if (cells[2].startsWith("1")) {
          anomalous.add(at);
        }
      }
    }
    List<Long> times = List.copyOf(values.keySet());
    long step =
        IntStream.range(1, times.size())
            .mapToLong(i -> times.get(i) - times.get(i - 1))
            .sorted()
            .toArray()[times.size() / 2];
    return new LabeledSeries(
        values,
        new TimeRanges(anomalous.stream().map(at -> new TimeRange(at, at + step)).toList())
            .coalesce(30 * MINUTE_MILLIS)
            .list(),
        step);
  }

  TimeRange secondHalf() {
    return new TimeRange((values.firstKey() + values.lastKey()) / 2, values.lastKey());
  }

  /** A first guess: the 99th percentile of the first week, on the side of most early incidents. */
  String naiveRule() {
    long middle = secondHalf().fromMillis();
    boolean isUpper =
        incidents.stream()
                .filter(each -> each.toMillis() < middle)
                .mapToDouble(this::direction)
                .sum()
            >= 0;
    long end = Math.min(middle, values.firstKey() + Duration.ofDays(7).toMillis());
    return "groups:\n- name: g\n  interval: %s\n  rules:\n  - alert: A\n    expr: x %s %s\n    for: 2m\n"
        .formatted(
            stepMillis > 5 * MINUTE_MILLIS ? "5m" : "1m",
            isUpper ? ">" : "<",
            quantile(values.firstKey(), end, isUpper ? 0.99 : 0.01));
  }

  private double direction(TimeRange incident) {
    long start = incident.fromMillis();
    double mean =
        values.subMap(start, incident.toMillis()).values().stream()
            .mapToDouble(Double::doubleValue)
            .average()
            .orElseThrow();
    return Math.signum(mean - quantile(start - 30 * stepMillis, start, 0.5));
  }

  private double quantile(long fromMillis, long toMillis, double share) {
    List<Double> sorted =
        values.subMap(fromMillis, true, toMillis, true).values().stream().sorted().toList();
    return sorted.get((int) (share * (sorted.size() - 1)));
  }

  /** The samples and incidents before a time. */
  HistoryRequest before(long endMillis) {
    StringBuilder text = new StringBuilder();
    values
        .headMap(endMillis)
        .forEach(
            (at, value) ->
                text.append("x ").append(value).append(' ').append(at / 1000).append('\n'));
    return HistoryInputs.request(
        HistoryInputs.file("x.om", text + "# EOF\n"),
        Optional.empty(),
        Optional.empty(),
        incidents.stream()
            .filter(each -> each.fromMillis() < endMillis)
            .map(each -> new HistoryRequest.KnownIncident("incidents", TimeText.window(each)))
            .toList(),
        false,
        OptionStyle.FIELDS);
  }
}
