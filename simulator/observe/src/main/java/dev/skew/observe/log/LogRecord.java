package dev.skew.observe.log;

/**
 * An ingested log line. Both times are nanoseconds since the Unix epoch.
 *
 * @param writtenNanos the line's timestamp, from the possibly skewed clock of its node
 * @param ingestedNanos the true time of ingestion
 */
public record LogRecord(long writtenNanos, long ingestedNanos, LogLine line) {

  /** The node name of lines that operator tools write. */
  public static final String OPERATOR = "operator";

  /** The name of the node that wrote it. */
  public String node() {
    if (line.node() != null) {
      return line.node().name();
    }
    return line.event() instanceof LogLine.Origin event ? event.origin() : OPERATOR;
  }
}
