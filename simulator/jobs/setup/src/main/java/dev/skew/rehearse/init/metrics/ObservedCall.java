package dev.skew.rehearse.init.metrics;

/**
 * The traffic from one program to another, as real metrics show it.
 *
 * @param caller the name of a program or a workload; empty for users and unknown callers outside
 * @param callee a host name without a port, or the name of a service or a workload, in lower case
 * @param port 0 if it is unknown
 * @param system the kind of a data store or a broker, such as {@code postgresql}; otherwise empty
 * @param evidence the name of the metric
 */
public record ObservedCall(
    String caller,
    String callee,
    int port,
    Kind kind,
    String system,
    Traffic traffic,
    String evidence) {

  /** What passes between them. */
  public enum Kind {
    REQUEST,
    QUERY,
    /** The caller publishes, and the callee consumes. The broker is between them. */
    MESSAGE
  }
}
