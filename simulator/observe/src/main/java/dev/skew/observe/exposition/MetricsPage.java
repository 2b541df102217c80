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

  private static final List<String> SUFFIXES = List.of("_bucket", "_sum", "_count");

  private final TextFormat format;
  private final NameEscaping escaping;

  /** The samples of a family must be contiguous, whatever order they arrive in. */
  private final Map<String, StringBuilder> families = new LinkedHashMap<>();

  private MetricsPage(TextFormat format, NameEscaping escaping) {
    this.format = format;
    this.escaping = escaping;
  }

  public static String of(Exporter exporter, TextFormat format) {
    MetricsPage page = new MetricsPage(format, NameEscaping.ALLOW_UTF_8);
    exporter.collect(page);
    return page.text();
  }

  /**
   * Returns the metrics of all reachable targets on one page, and {@code up} for each target. Every
   * series has its target's labels, which a scraper keeps with {@code honor_labels}.
   */
  public static String ofAll(List<ScrapeTarget> targets, TextFormat format, NameEscaping escaping) {
    MetricsPage page = new MetricsPage(format, escaping);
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
  public static String ofTarget(
      Labels target, List<ScrapedSample> samples, TextFormat format, NameEscaping escaping) {
    MetricsPage page = new MetricsPage(format, escaping);
    for (ScrapedSample each : samples) {
      page.append(
          each.family(),
          each.series().metric(),
          difference(each.series(), target),
          FloatText.general(each.value()));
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
    append(metric, metric.name() + suffix, labels.toMap(), value);
  }

  private void append(Metric family, String name, Map<String, String> labels, String value) {
    families
        .computeIfAbsent(escaping.metricName(family.name()), escaped -> header(escaped, family))
        .append(TextFormat.series(sampleName(family, name), escaped(labels)))
        .append(' ')
        .append(value)
        .append('\n');
  }

  private StringBuilder header(String name, Metric family) {
    return new StringBuilder(format.header(new Metric(name, family.type(), family.help())));
  }

  /** A suffix such as {@code _bucket} is not escaped, so that the sample stays in its family. */
  private String sampleName(Metric family, String name) {
    String suffix = name.startsWith(family.name()) ? name.substring(family.name().length()) : "";
    return SUFFIXES.contains(suffix)
        ? escaping.metricName(family.name()) + suffix
        : escaping.metricName(name);
  }

  /**
   * A scraper rejects a duplicate label, so of two names that are escaped alike, the last stays.
   */
  private Map<String, String> escaped(Map<String, String> labels) {
    Map<String, String> escaped = new LinkedHashMap<>();
    labels.forEach((name, value) -> escaped.put(escaping.labelName(name), value));
    return escaped;
  }

  private String text() {
    return String.join("", families.values()) + format.footer();
  }
}
