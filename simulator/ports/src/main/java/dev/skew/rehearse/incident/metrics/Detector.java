package dev.skew.rehearse.incident.metrics;

/** Finds faults in the recorded metrics of one system, or notes what they cannot show. */
@FunctionalInterface
public interface Detector {
  /** When a detector runs. The stages go from causes to consequences. */
  enum Stage {
    /** Runs after crashes, pauses and clock steps, and before disk faults. */
    PARTITIONS,
    /** Runs after disk faults, for symptoms that any earlier finding may explain. */
    SYMPTOMS,
    /** Runs after all findings, for notes on events that none of them explains. */
    UNEXPLAINED,
    /** Adds notes on faults that the data cannot show. */
    BLIND_SPOTS,
    /** Adds notes on servers that the data lacks. */
    MISSING_SERVERS
  }

  void detect(RecordedCluster cluster, DetectorResults results);
}
