package dev.skew.world.meter;

import java.util.List;

/**
 * The closed set of quantities that an application process measures. A signal has a fixed meaning
 * and unit but no metric name; a monitoring profile binds names to it.
 *
 * <p>Durations are in seconds, and timestamps in seconds since the epoch. An attribute that does
 * not apply to a series is empty.
 */
public enum Signal {
  REQUEST_DURATION(
      Type.HISTOGRAM,
      List.of("method", "route", "status", "exception"),
      "Duration of answered requests. Without endpoints, method and route are empty. The exception behind a 500 comes from the handler, a pool, a query, a call or its response."),
  REQUEST_IN_FLIGHT(Type.GAUGE, List.of(), "Requests in progress or waiting for a worker."),
  REQUEST_QUEUED(Type.GAUGE, List.of(), "Requests waiting for a worker."),
  WORKER_BUSY(Type.GAUGE, List.of(), "Workers that are processing a request."),
  WORKER_MAX(Type.GAUGE, List.of(), "The number of workers."),
  HEAP_USED(
      Type.GAUGE,
      List.of("runtime"),
      "Bytes of live data in the heap, without garbage; absent without a heap."),
  HEAP_MAX(
      Type.GAUGE, List.of("runtime"), "The limit of the heap in bytes; absent if it is unknown."),
  EVENT_LOOP_LAG(
      Type.GAUGE,
      List.of("statistic"),
      "The time between the ticks of a 10 ms timer during the last 15 s. The statistic is mean, p50, p90, p99 or max."),

  CALL_DURATION(
      Type.HISTOGRAM,
      List.of("peer", "status", "error"),
      "Attempts to call another service. An attempt has either a status, or one of the errors"
          + " timeout, connection and dns."),
  QUERY_DURATION(
      Type.HISTOGRAM,
      List.of("peer", "operation", "error"),
      "Attempts to query a data store. The operation is read or write; the error is empty,"
          + " timeout, connection, dns or error."),
  DEPENDENCY_UP(
      Type.GAUGE,
      List.of("peer"),
      "0 if the last attempt to call a service or a data store got no response, or none has got one for 10 s; otherwise 1. An error counts as a response."),
  POOL_ACTIVE(
      Type.GAUGE,
      List.of("pool"),
      "Connections in use, including leaked ones. A pool is named after its peer."),
  POOL_IDLE(Type.GAUGE, List.of("pool"), "Connections that are not in use."),
  POOL_MAX(Type.GAUGE, List.of("pool"), "The size of a pool."),
  POOL_PENDING(Type.GAUGE, List.of("pool"), "Requests waiting for a connection."),
  POOL_TIMEOUTS(Type.COUNTER, List.of("pool"), "Requests that gave up waiting for a connection."),
  POOL_WAIT_DURATION(
      Type.HISTOGRAM,
      List.of("pool"),
      "The wait for a connection, including waits that timed out."),
  POOL_USE_DURATION(
      Type.HISTOGRAM, List.of("pool"), "The time from taking a connection to returning it."),
  INGRESS_DURATION(
      Type.HISTOGRAM,
      List.of("host", "path", "backend", "method", "status"),
      "Duration of requests that an ingress answered. Path and backend are empty if no route"
          + " matched."),
  INGRESS_IN_FLIGHT(Type.GAUGE, List.of("backend"), "Requests that wait for a backend."),
  INGRESS_SERVER_RESPONSES(
      Type.COUNTER,
      List.of("backend", "server", "status"),
      "Responses of one instance of a backend."),
  INGRESS_SERVER_CONNECTION_ERRORS(
      Type.COUNTER,
      List.of("backend", "server"),
      "Requests that failed because the connection of their last attempt was refused or lost."),
  INGRESS_SERVER_UP(
      Type.GAUGE,
      List.of("backend", "server"),
      "1 if the instance passes its health checks, otherwise 0."),
  INGRESS_SERVER_CHECK_FAILURES(
      Type.COUNTER,
      List.of("backend", "server"),
      "Health checks that failed while the instance was up."),
  INGRESS_SERVERS_UP(
      Type.GAUGE, List.of("backend"), "The instances of a backend that pass their health checks."),
  INGRESS_RETRIES(
      Type.COUNTER, List.of("backend"), "Attempts that were repeated after a connection error."),
  INGRESS_CERTIFICATE_EXPIRY(
      Type.GAUGE, List.of("host"), "When the certificate expires; absent without TLS."),
  CACHE_LOOKUPS(
      Type.COUNTER,
      List.of("cache", "result"),
      "Lookups that a cache served; the result is hit or miss."),
  CACHE_ENTRIES(Type.GAUGE, List.of("cache"), "Entries in a cache."),
  CACHE_MEMORY_USED(
      Type.GAUGE,
      List.of(),
      "Bytes that the server of a cache or a queue uses; absent without maxMemory."),
  CACHE_MEMORY_MAX(Type.GAUGE, List.of(), "The maxMemory of that server, in bytes."),
  QUEUE_DEPTH(
      Type.GAUGE,
      List.of("queue", "partition"),
      "Messages that have not been acknowledged, including those being delivered."),
  QUEUE_OLDEST_AGE(
      Type.GAUGE,
      List.of("queue"),
      "The age of the oldest unacknowledged message; 0 if there is none."),
  QUEUE_PUBLISHED(Type.COUNTER, List.of("queue"), "Messages that a queue accepted."),
  QUEUE_ACKNOWLEDGED(Type.COUNTER, List.of("queue"), "Messages that a consumer acknowledged."),
  QUEUE_REDELIVERED(Type.COUNTER, List.of("queue"), "Deliveries that repeated a failed one."),
  QUEUE_DEAD_LETTERED(
      Type.COUNTER, List.of("queue"), "Messages that were given up after too many deliveries."),
  QUEUE_DEAD_LETTERS(
      Type.GAUGE, List.of("queue"), "Messages that were given up, for a queue that keeps them."),
  QUEUE_CONSUMERS(
      Type.GAUGE, List.of("queue"), "The consumer instances that answer the queue's heartbeats."),
  MESSAGE_DURATION(
      Type.HISTOGRAM,
      List.of("queue", "result"),
      "Time that a consumer spent on a message; the result is success or failure."),
  JOB_RUNS(
      Type.COUNTER,
      List.of("name", "result"),
      "Finished runs of a scheduled job; the result is success or failure."),
  JOB_RUNNING(Type.GAUGE, List.of("name"), "1 while a run is in progress, otherwise 0."),
  JOB_LAST_SUCCESS(Type.GAUGE, List.of("name"), "When the last successful run ended."),
  JOB_LAST_DURATION(Type.GAUGE, List.of("name"), "The duration of the last finished run."),
  JOB_INTERVAL(Type.GAUGE, List.of("name"), "The time between the scheduled starts of a job."),
  PROBE_SUCCESS(
      Type.GAUGE,
      List.of("target"),
      "1 if the last probe got a 2xx response, otherwise 0. The target is a URL."),
  PROBE_DURATION(Type.GAUGE, List.of("target"), "The duration of the last probe."),
  PROBE_STATUS(
      Type.GAUGE, List.of("target"), "The HTTP status of the last probe; 0 if it got no response."),
  PROBE_DNS_DURATION(
      Type.GAUGE, List.of("target"), "The time that the last probe spent on name resolution."),
  PROBE_TLS(
      Type.GAUGE, List.of("target"), "1 if the last probe got a response over TLS, otherwise 0."),
  PROBE_CERTIFICATE_EXPIRY(
      Type.GAUGE,
      List.of("target"),
      "When the certificate expires; absent unless the last probe got a response over TLS."),
  CONFIG_REVISION(
      Type.GAUGE, List.of(), "The number of setting changes that have reached the process."),
  BUILD_INFO(Type.GAUGE, List.of("version"), "Always 1, with the version that the process runs.");

  /** How the values of a signal behave. */
  public enum Type {
    COUNTER,
    GAUGE,
    /** A distribution of durations, whose count is also a counter. */
    HISTOGRAM
  }

  private final Type type;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> attributes;

  Signal(Type type, List<String> attributes, String description) {
    this.type = type;
    this.attributes = attributes;
    this.description = description;
  }

  public Type type() {
    return type;
  }

  /** The names of the attributes that distinguish its series, in order. */
  public List<String> attributes() {
    return attributes;
  }

  public String description() {
    return description;
  }

  /** Whether its values are times since the epoch. */
  public boolean isTimestamp() {
    return this == JOB_LAST_SUCCESS
        || this == INGRESS_CERTIFICATE_EXPIRY
        || this == PROBE_CERTIFICATE_EXPIRY;
  }

  /** Whether its values are durations or timestamps, as opposed to counts. */
  public boolean isTime() {
    return switch (this) {
      case QUEUE_OLDEST_AGE,
          EVENT_LOOP_LAG,
          JOB_LAST_DURATION,
          JOB_INTERVAL,
          PROBE_DURATION,
          PROBE_DNS_DURATION ->
          true;
      default -> isTimestamp() || type == Type.HISTOGRAM;
    };
  }
}
