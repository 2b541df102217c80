package dev.skew.system.service.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes synthetic series of 20 minutes, with a sample every 15 s and 10 % of noise. */
final class Sheets {
  static final long START = Instant.parse("2026-03-05T14:00:00Z").getEpochSecond();
  private static final int SAMPLES = 80;

  private final Map<String, IntToDoubleFunction> columns = new LinkedHashMap<>();

  Sheets with(String header, IntToDoubleFunction byMinute) {
    columns.put(header, byMinute);
    return this;
  }

  Sheets with(String header, double usual) {
    return with(header, usual, usual);
  }

  /** With another level from minute 8 to minute 14. */
  Sheets with(String header, double usual, double level) {
    return with(header, minute -> minute >= 8 && minute < 14 ? level : usual);
  }

  String text(long start) {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder("time," + String.join(",", columns.keySet()) + "\n");
    for (int i = 0; i < SAMPLES; i++) {
      text.append(start + 15L * i);
      for (IntToDoubleFunction each : columns.values()) {
        text.append(',').append(each.applyAsDouble(i / 4) * (0.9 + 0.2 * random.nextDouble()));
      }
      text.append('\n');
    }
    return text.toString();
  }

  static RecordedMetrics read(String... texts) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    Stream.of(texts).forEach(text -> files.put(files.size() + ".csv", text.getBytes(UTF_8)));
    return MetricsDump.read(files, ZoneOffset.UTC, null);
  }

  Analysis analyze() {
    return Analysis.of(read(text(START)));
  }

  static List<String> commands(Analysis analysis) {
    return analysis.findings().stream().map(Finding::command).toList();
  }

  /** The candidates in order. A tied one has a leading =, and one that is only affected a -. */
  static String order(Analysis analysis) {
    List<Ranking.Candidate> all = analysis.ranking().candidates();
    return all.stream()
        .map(each -> (each.tied() ? "=" : each.origin() ? "" : "-") + each.service())
        .collect(Collectors.joining(" "));
  }
}
