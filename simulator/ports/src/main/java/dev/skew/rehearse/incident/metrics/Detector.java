package dev.skew.rehearse.incident.metrics;

/** Finds faults in the recorded metrics of one system, or notes what they cannot show. */
@FunctionalInterface
public interface Detector {
  /** When a detector runs. The stages go from causes to consequences. */
  enum Stage {
    /** After crashes, pauses and clock steps, and before disk faults. */
    PARTITIONS,
    /** After disk faults, for symptoms that any earlier finding may explain. */
    SYMPTOMS,
    /** After all findings, for notes on events that none of them explains. */
    UNEXPLAINED,
    /** For notes on faults that the data cannot show. */
    BLIND_SPOTS,
    /** For notes on servers that the data lacks. */
    MISSING_SERVERS
  }

  void detect(RecordedCluster cluster, DetectorResults results);
}
