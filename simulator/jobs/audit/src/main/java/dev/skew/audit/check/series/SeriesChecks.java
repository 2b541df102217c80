package dev.skew.audit.check.series;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.Presence;
import java.util.List;

/** Lists and describes the checks of this package. */
public final class SeriesChecks {
  public static final List<Check> ALL =
      List.of(
          new MissingSeriesCheck(
              Presence.Cause.NOT_SCRAPED,
              CheckInfo.of(
                  "not-scraped",
                  List.of(Stage.SCRAPE),
                  "A selector that no target satisfies, a metric of a common exporter that no job scrapes, or a metric that is named after a workload that no job scrapes. A blackbox probe supplies only the metrics `probe_*`, and `probe_success` has only the labels of the probed target.")),
          new MissingSeriesCheck(
              List.of(Presence.Cause.NOT_EXPORTED, Presence.Cause.NOT_IN_CODE),
              CheckInfo.of(
                  "not-exported",
                  List.of(Stage.SCRAPE),
                  "A metric that the source code of your application does not name, whose library it does not use, or that its exporter does not have. Skew knows the names in each release of node_exporter, cAdvisor, kube-state-metrics, Prometheus, Alertmanager, and the exporters for blackbox probes, PostgreSQL, MySQL, Redis, Kafka and NGINX. It accepts a name that a recording rule, a custom query or a script for the textfile collector in your files defines.")),
          new MissingSeriesCheck(
              Presence.Cause.DROPPED_METRIC,
              CheckInfo.of(
                  "dropped-metric",
                  List.of(Stage.SCRAPE),
                  "A metric or a selected label that `metric_relabel_configs` drops. Also a metric whose collector is off in node_exporter, postgres_exporter or mysqld_exporter, or that the collectors, the allowlist or the denylist of kube-state-metrics leave out. The systemd collector of node_exporter also needs the socket of D-Bus in its container.")),
          new MissingSeriesCheck(
              Presence.Cause.NOT_RECORDED,
              CheckInfo.of(
                  "not-recorded",
                  List.of(Stage.SCRAPE),
                  "A metric whose recording rule is missing or not loaded, or a selector that needs a label or a value that the rule does not record.")),
          new MissingSeriesCheck(
              Presence.Cause.MISSING_SERIES,
              CheckInfo.of(
                  "missing-series",
                  List.of(Stage.SCRAPE),
                  "A metric, label or value that the server lacks. From files, Skew reports cases such as a misspelled metric of a common exporter, a state or a mount point that node_exporter does not report, or labels that kube-state-metrics exports only with an allowlist.")),
          new MissingSeriesCheck(
              Presence.Cause.VANISHED_SERIES,
              CheckInfo.of(
                  "vanished-series",
                  List.of(Stage.SCRAPE),
                  "Series that the server had in the last seven days, but not in the last two hours.")));

  private SeriesChecks() {}
}
