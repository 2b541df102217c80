package dev.skew.audit.check.monitor;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import java.util.List;

/** Lists and describes the checks of this package. */
public final class MonitorChecks {
  public static final List<Check> ALL =
      List.of(
          new EmptyMonitorCheck(
              CheckInfo.of(
                  "empty-monitor",
                  List.of(Stage.SCRAPE),
                  "A monitor that finds no target, for example because its labels, namespace or port do not match the Service or the pods.")),
          new NotSelectedCheck(
              CheckInfo.of(
                  "not-selected",
                  List.of(Stage.LOAD, Stage.SCRAPE, Stage.DELIVER),
                  "A monitor or an AlertmanagerConfig that no server selects. Also a PrometheusRule or monitor that probably misses its selector, such as the only one with a different `release` label.")),
          new BlockedTrafficCheck(
              CheckInfo.of(
                  "blocked-traffic",
                  List.of(Stage.SCRAPE, Stage.DELIVER),
                  "A NetworkPolicy that keeps Prometheus from a workload that it discovers, or from the Alertmanager of the operator.")));

  private MonitorChecks() {}
}
