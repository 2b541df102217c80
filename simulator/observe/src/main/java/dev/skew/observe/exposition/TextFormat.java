package dev.skew.observe.exposition;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** The two text exposition formats. */
public enum TextFormat {
  /** The classic format, which every Prometheus version reads. */
  PROMETHEUS("text/plain; version=0.0.4; charset=utf-8"),
  /** OpenMetrics 1.0, with stricter names and an end marker. */
  OPEN_METRICS("application/openmetrics-text; version=1.0.0; charset=utf-8");

  private static final String TOTAL = "_total";

  private final String contentType;

  TextFormat(String contentType) {
    this.contentType = contentType;
  }

  public String contentType() {
    return contentType;
  }

  /** Returns the {@code HELP} and {@code TYPE} lines of a family. */
  String header(Metric metric) {
    String family = name(family(metric), Quotes.isLegacyMetricName(family(metric)));
    String help =
        metric.help().isEmpty() ? "" : "# HELP " + family + " " + escaped(metric.help()) + "\n";
    return help + "# TYPE " + family + " " + type(metric) + "\n";
  }

  /** In OpenMetrics, a counter's family name omits the {@code _total} suffix of its samples. */
  private String family(Metric metric) {
    return this == OPEN_METRICS && isTotal(metric)
        ? metric.name().substring(0, metric.name().length() - TOTAL.length())
        : metric.name();
  }

  /** As in client libraries, a counter without {@code _total} is {@code unknown} in OpenMetrics. */
  private String type(Metric metric) {
    boolean lacksSuffix = metric.type() == Metric.Type.COUNTER && !isTotal(metric);
    if (this == OPEN_METRICS && (lacksSuffix || metric.type() == Metric.Type.UNTYPED)) {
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

  /** Returns the text that follows the last family. */
  String footer() {
    return this == OPEN_METRICS ? "# EOF\n" : "";
  }

  /** Formats a series for either format: {@code up{job="etcd"}}, or {@code {"a.b","c.d"="e"}}. */
  static String series(String name, Labels labels) {
    return series(name, labels.toMap());
  }

  /** Formats a series whose label values may be empty. */
  static String series(String name, Map<String, String> labels) {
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
