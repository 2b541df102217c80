package dev.skew.system.mysql.status;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.mysql.server.ServerReport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A status counter, variable or column, for the MySQL clients and the exporter.
 *
 * @param name the name, in MySQL
 * @param metric null for text, which the exporter skips
 * @param value a number, a word such as {@code ON}, text, or null for NULL
 */
public record StatusField(
    String name,
    @Nullable Metric metric,
    Labels labels,
    Function<ServerReport, @Nullable Object> value) {

  static StatusField text(String name, Function<ServerReport, @Nullable Object> value) {
    return new StatusField(name, null, Labels.EMPTY, value);
  }

  void collect(MetricWriter page, ServerReport report) {
    collect(page, report, labels);
  }

  /** Converts the value as mysqld_exporter does. NULL has no series. */
  void collect(MetricWriter page, ServerReport report, Labels seriesLabels) {
    if (metric == null) {
      return;
    }
    Object shown = value.apply(report);
    if (shown instanceof Number number) {
      page.value(metric, seriesLabels, number.doubleValue());
    } else if (shown != null) {
      page.flag(metric, seriesLabels, shown.equals("Yes") || shown.equals("ON"));
    }
  }
}
