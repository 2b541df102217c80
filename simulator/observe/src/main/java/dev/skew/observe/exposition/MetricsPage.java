package dev.skew.observe.exposition;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.ScrapedSample;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.TargetConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders the response body of a scrape. */
public final class MetricsPage implements MetricSink {

  private final TextFormat format;

  /** The samples of a family must be contiguous, whatever order they arrive in. */
  private final Map<String, StringBuilder> families = new LinkedHashMap<>();

  private MetricsPage(TextFormat format) {
    this.format = format;
  }

  /** Returns an exporter's current metrics as text. */
  public static String of(Exporter exporter, TextFormat format) {
    MetricsPage page = new MetricsPage(format);
    exporter.collect(page);
    return page.text();
  }

  /**
   * Returns the metrics of all reachable targets on one page, and {@code up} for each target. Every
   * series has its target's labels, which a scraper keeps with {@code honor_labels}.
   */
  public static String ofAll(List<ScrapeTarget> targets, TextFormat format) {
    MetricsPage page = new MetricsPage(format);
    for (ScrapeTarget target : targets) {
      boolean isUp = target.responds();
      page.sample(Scraper.UP, target.labels(), isUp ? 1 : 0);
      if (isUp) {
        boolean honors = target.config().map(TargetConfig::honorLabels).orElse(false);
        target.exporter().collect(new TargetLabelSink(page, target.labels().toMap(), honors));
      }
    }
    return page.text();
  }

  /**
   * Returns the page from which a scraper with {@code honor_labels} stores exactly these samples.
   *
   * @param target the labels that the scraper adds to each series that lacks them
   */
  public static String ofTarget(Labels target, List<ScrapedSample> samples, TextFormat format) {
    MetricsPage page = new MetricsPage(format);
    for (ScrapedSample each : samples) {
      String series = TextFormat.series(each.series().metric(), difference(each.series(), target));
      page.append(each.family(), series, FloatText.general(each.value()));
    }
    return page.text();
  }

  /** An empty value keeps a scraper from adding a target label that relabeling has removed. */
  private static Map<String, String> difference(Labels series, Labels target) {
    Map<String, String> exposed = new TreeMap<>(series.toMap());
    target.forEach(
        (name, value) -> {
          exposed.putIfAbsent(name, "");
          exposed.remove(name, value);
        });
    return exposed;
  }

  private record TargetLabelSink(
      MetricSink page, Map<String, String> targetLabels, boolean honorsLabels)
      implements MetricSink {

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      page.sample(metric, withTargetLabels(labels), value);
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      page.histogram(metric, withTargetLabels(labels), upperBounds, counts, sum);
    }

    private Labels withTargetLabels(Labels labels) {
      Map<String, String> all = new TreeMap<>(labels.toMap());
      targetLabels.forEach(honorsLabels ? all::putIfAbsent : all::put);
      return Labels.of(all);
    }
  }

  @Override
  public void sample(Metric metric, Labels labels, double value) {
    line(metric, "", labels, FloatText.general(value));
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
    long total = 0;
    for (int i = 0; i < counts.length; i++) {
      total += counts[i];
      String bound = i < upperBounds.length ? format.bound(upperBounds[i]) : "+Inf";
      line(metric, "_bucket", labels.with("le", bound), Long.toString(total));
    }
    line(metric, "_sum", labels, FloatText.general(sum));
    line(metric, "_count", labels, Long.toString(total));
  }

  private void line(Metric metric, String suffix, Labels labels, String value) {
    append(metric, TextFormat.series(metric.name() + suffix, labels), value);
  }

  private void append(Metric family, String series, String value) {
    families
        .computeIfAbsent(family.name(), name -> new StringBuilder(format.header(family)))
        .append(series)
        .append(' ')
        .append(value)
        .append('\n');
  }

  private String text() {
    return String.join("", families.values()) + format.footer();
  }
}
