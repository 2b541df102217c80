package dev.skew.serve.history;

import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.PageReader;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.rehearse.backtest.HistoryException;
import dev.skew.rehearse.backtest.TimeRange;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.metrics.Measurements;
import dev.skew.rehearse.init.metrics.PageSummary;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** Reads a metrics page, or the current traffic and the metric names of a server. */
public final class MetricsSurvey {

  private static final long WINDOW_MILLIS = Duration.ofMinutes(15).toMillis();
  private static final Duration TIME_LIMIT = Duration.ofMinutes(3);
  private static final int MAX_QUERIES = 300;

  private final PrometheusClient client;
  private final Measurements into;
  private final Notes notes;
  private final Instant now = Instant.now();

  public MetricsSurvey(PrometheusClient client, Measurements into, Notes notes) {
    this.client = client;
    this.into = into;
    this.notes = notes;
  }

  /** Reads the URL if it serves a page, and returns whether it does. */
  public boolean readPage() throws IOException, OpenMetricsException {
    HttpTransport.Reply reply = client.page().orElse(null);
    if (reply == null || reply.status() != 200 || !PageReader.isPage(reply.text())) {
      return false;
    }
    String host = client.endpoint().host();
    String name = host.matches("localhost|[\\d.]+|\\[.*") ? "web" : host.split("\\.", -1)[0];
    PageSummary summary =
        new PageSummary(into, name, OptionalDouble.of((double) now.getEpochSecond()));
    InputStream body = new ByteArrayInputStream(reply.body().array());
    PageReader.read(
        client.endpoint().toString(), new InputStreamReader(body, StandardCharsets.UTF_8), summary);
    summary.finish();
    return true;
  }

  /** Asks for each metric that has a meaning, with the rates of the last minutes. */
  public void readServer() {
    ServerSettings settings = ServerSettings.read(client);
    settings.mode().ifPresent(mode -> into.set("promql_mode", mode == Mode.V2 ? 2 : 3));
    setInterval("evaluation_interval", settings.intervalMillis());
    setInterval("scrape_interval", settings.scrapeMillis());
    client.types().forEach(into::declare);
    long end = now.getEpochSecond() * 1000;
    List<String> names = client.metricNames(new TimeRange(end - WINDOW_MILLIS, end));
    int queries = 0;
    for (String name : into.select(names)) {
      if (++queries > MAX_QUERIES || Instant.now().isAfter(now.plus(TIME_LIMIT))) {
        notes.omit(
            "Metrics beyond the limit of 300 queries or 3 minutes; select fewer with --match");
        break;
      }
      try {
        client
            .range(query(name), new TimeRange(end, end), 1000)
            .series()
            .forEach((labels, samples) -> add(labels.with(Labels.NAME, name), samples));
      } catch (QueryLimitException e) {
        notes.omit("Metrics that exceed a limit of the server; select fewer with --match", name);
      }
    }
    if (into.programs().isEmpty()) {
      throw new HistoryException(
          client.endpoint()
              + ": no series of a service or an exporter in the last 15m; check the URL and --match");
    }
  }

  private void add(Labels labels, Samples samples) {
    if (!samples.isEmpty()) {
      into.add(labels, samples.valueAt(0));
    }
  }

  private void setInterval(String key, Optional<Long> millis) {
    millis
        .filter(each -> each >= 1000 && each <= Duration.ofHours(1).toMillis())
        .ifPresent(each -> into.set(key, Durations.format(each)));
  }

  private String query(String name) {
    String selector =
        into.matchers().stream()
            .map(LabelMatcher::toString)
            .collect(Collectors.joining(",", name + "{", "}"));
    if (!into.isKept(name)) {
      return name.equals("up") ? selector : "count by (job) (" + selector + ")";
    }
    String window = Durations.format(WINDOW_MILLIS);
    return "sum without (instance, pod) (%s)"
        .formatted(into.isCounter(name) ? "rate(" + selector + "[" + window + "])" : selector);
  }
}
