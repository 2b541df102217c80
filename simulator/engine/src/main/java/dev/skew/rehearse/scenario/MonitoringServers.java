package dev.skew.rehearse.scenario;

import java.util.List;

/**
 * Where the replicas of Prometheus and Alertmanager run, each in a region or {@link #OUTSIDE}. An
 * empty list means that this is unknown. Only the planning of faults reads it.
 */
public record MonitoringServers(List<String> prometheus, List<String> alertmanager) {

  /** The place of a replica that shares no zone with the system. */
  public static final String OUTSIDE = "outside";

  private static final MonitoringServers UNKNOWN = new MonitoringServers(List.of(), List.of());
  private static final String DOC =
      "Where the monitoring runs, which decides what a lost zone takes with it.";
  private static final Shape<List<String>> REPLICAS =
      Shapes.list(NodeNames.regionOr(OUTSIDE), 0, 100);

  static final Section<MonitoringServers> SECTION =
      new Section<>(
          "monitoringServers",
          ObjectShape.of("monitoring-servers", UNKNOWN, DOC)
              .field(
                  "prometheus",
                  REPLICAS,
                  MonitoringServers::prometheus,
                  "The region of each replica of Prometheus, or `outside`. Empty means unknown.")
              .field(
                  "alertmanager",
                  REPLICAS,
                  MonitoringServers::alertmanager,
                  "The region of each replica of Alertmanager, or `outside`. Empty means unknown.")
              .makeRecord(),
          UNKNOWN,
          DOC);

  public MonitoringServers {
    prometheus = List.copyOf(prometheus);
    alertmanager = List.copyOf(alertmanager);
  }

  public static MonitoringServers of(Scenario scenario) {
    return scenario.machinery().section(MonitoringServers.class);
  }
}
