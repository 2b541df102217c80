package dev.skew.observe.exposition;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.Locale;
import java.util.StringJoiner;

/** The two formats of exposition, where they differ. */
public enum TextFormat {
  /** What every Prometheus reads. */
  PROMETHEUS("text/plain; version=0.0.4; charset=utf-8"),
  /** OpenMetrics 1.0: names are stricter, and a page has an end. */
  OPEN_METRICS("application/openmetrics-text; version=1.0.0; charset=utf-8");

  private static final String TOTAL = "_total";

  private final String contentType;

  TextFormat(String contentType) {
    this.contentType = contentType;
  }

  /** As HTTP names it. */
  public String contentType() {
    return contentType;
  }

  /** What stands before the samples of a family. */
  String head(Metric metric) {
    String family = name(family(metric), Quotes.isLegacyMetricName(family(metric)));
    String help =
        metric.help().isEmpty() ? "" : "# HELP " + family + " " + escaped(metric.help()) + "\n";
    return help + "# TYPE " + family + " " + type(metric) + "\n";
  }

  /** OpenMetrics calls a counter by its name without the ending that its samples must have. */
  private String family(Metric metric) {
    return this == OPEN_METRICS && isTotal(metric)
        ? metric.name().substring(0, metric.name().length() - TOTAL.length())
        : metric.name();
  }

  /** A counter without that ending is none to OpenMetrics, as client libraries have it. */
  private String type(Metric metric) {
    boolean isOther = metric.type() == Metric.Type.COUNTER && !isTotal(metric);
    if (this == OPEN_METRICS && (isOther || metric.type() == Metric.Type.UNTYPED)) {
      return "unknown";
    }
    return metric.type().name().toLowerCase(Locale.ROOT);
  }

  private static boolean isTotal(Metric metric) {
    return metric.type() == Metric.Type.COUNTER && metric.name().endsWith(TOTAL);
  }

  private String escaped(String help) {
    String text = help.replace("\\", "\\\\").replace("\n", "\\n");
    return this == OPEN_METRICS ? text.replace("\"", "\\\"") : text;
  }

  String bound(double upperBound) {
    return this == OPEN_METRICS ? FloatText.bound(upperBound) : FloatText.general(upperBound);
  }

  /** What stands behind the last family. */
  String end() {
    return this == OPEN_METRICS ? "# EOF\n" : "";
  }

  /** A series as both write it: {@code up{job="etcd"}}, or {@code {"a.b","c.d"="e"}}. */
  static String series(String name, Labels labels) {
    boolean isLegacy = Quotes.isLegacyMetricName(name);
    StringJoiner text = new StringJoiner(",", isLegacy ? name + "{" : "{", "}").setEmptyValue(name);
    if (!isLegacy) {
      text.add(quoted(name));
    }
    labels.forEach(
        (label, value) -> {
          if (!label.equals(Labels.NAME)) {
            text.add(name(label, Quotes.isLegacyLabelName(label)) + "=" + quoted(value));
          }
        });
    return text.toString();
  }

  private static String name(String name, boolean isLegacy) {
    return isLegacy ? name : quoted(name);
  }

  private static String quoted(String text) {
    return '"' + OPEN_METRICS.escaped(text) + '"';
  }
}
