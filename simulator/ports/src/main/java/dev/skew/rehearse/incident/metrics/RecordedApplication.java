package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The services in recorded metrics, their changes, and the faults that would reproduce them. */
public interface RecordedApplication {
  /** Finds an application in metrics. */
  interface Reader {
    /** The metrics to ask a server for. */
    List<String> metrics();

    /** Whether it can use the series of a name, which need not be one of {@link #metrics}. */
    boolean reads(String metric);

    /**
     * Returns empty if the metrics have no service.
     *
     * @param hasServers whether they have servers of other systems, so that containers alone are no
     *     application
     * @param own the user's scenario, if the faults are to run on it
     */
    Optional<RecordedApplication> read(
        RecordedMetrics metrics, boolean hasServers, Optional<Scenario> own);
  }

  /**
   * The time to simulate.
   *
   * @param intervalMillis the distance of the samples
   */
  record Period(long firstMillis, long lastMillis, long intervalMillis) {}

  /** The signals of a simulation, and the faults that they show. */
  record Simulated(List<Signal> signals, List<DetectedFault> faults) {}

  Period period();

  /** The interval of its raw series, or else of the rows of its CSV files. */
  long scrapeMillis();

  /** The number of simulated instances of each service. */
  Map<String, Integer> services();

  /** Its part of each top-level key of a scenario. */
  Map<String, YamlBlock> sections();

  Ranking ranking();

  /** The faults of the first candidate. */
  List<DetectedFault> faults();

  /** What the users of each service saw, in the order of the ranking. */
  default List<RecordedSymptom> symptoms() {
    return List.of();
  }

  /** The limitations of the data and of the comparison. */
  List<String> notes();

  /** What the scenario rests on, and the data does not confirm. */
  List<String> assumptions();

  /** The recorded quantities that a simulation can drive. */
  List<Signal> signals();

  /** The value of {@code metrics} in the monitoring profile of a run that is to be observed. */
  YamlBlock bindings();

  /** The metrics that {@link #observe} reads. */
  List<String> observedMetrics();

  Simulated observe(SeriesSource simulation);
}
