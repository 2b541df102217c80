package dev.skew.setup.metrics;

import java.util.OptionalDouble;

/**
 * The traffic from one program to another, as real metrics show it.
 *
 * @param caller the name of a program or a workload; empty for users and unknown callers outside
 * @param callee a host name without a port, or the name of a service or a workload, in lower case;
 *     for a query also that of a database or its kind, which can equal the caller's
 * @param port 0 if it is unknown
 * @param system the kind of a data store or a broker, such as {@code postgresql}; otherwise empty
 * @param traffic its rate is empty if the time is unknown, the call was idle, or only connections
 *     were counted; a service graph has the rate of the sampled traces
 * @param perRequest the calls for each request or message that the caller received. It comes from
 *     two counts of the same source, so it needs no rate and sampling does not change it. It can be
 *     0 or exceed 1, and is empty for users, for connections, and if the caller received nothing.
 * @param evidence the name of the metric
 */
public record ObservedCall(
    String caller,
    String callee,
    int port,
    Kind kind,
    String system,
    Traffic traffic,
    OptionalDouble perRequest,
    String evidence) {

  /** What passes between them. */
  public enum Kind {
    REQUEST,
    QUERY,
    /** The caller publishes, and the callee consumes. The broker is between them. */
    MESSAGE
  }
}
