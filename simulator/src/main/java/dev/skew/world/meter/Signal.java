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
  /** HTTP requests that the process answered. Without endpoints, method and route are empty. */
  REQUEST_DURATION(Type.HISTOGRAM, "method", "route", "status"),
  /** Requests in progress or waiting for a worker. */
  REQUEST_IN_FLIGHT(Type.GAUGE),
  /** Requests waiting for a worker. */
  REQUEST_QUEUED(Type.GAUGE),
  WORKER_BUSY(Type.GAUGE),
  WORKER_MAX(Type.GAUGE),

  /**
   * Attempts to call another service. An attempt has either a status, or one of the errors {@code
   * timeout}, {@code connection} and {@code dns}.
   */
  CALL_DURATION(Type.HISTOGRAM, "peer", "status", "error"),
  /**
   * Attempts to query a data store. The operation is {@code read} or {@code write}; the error is
   * empty, {@code timeout}, {@code connection}, {@code dns} or {@code error}.
   */
  QUERY_DURATION(Type.HISTOGRAM, "peer", "operation", "error"),

  /** Connections in use, including leaked ones. A pool is named after its peer. */
  POOL_ACTIVE(Type.GAUGE, "pool"),
  POOL_IDLE(Type.GAUGE, "pool"),
  POOL_MAX(Type.GAUGE, "pool"),
  /** Requests waiting for a connection. */
  POOL_PENDING(Type.GAUGE, "pool"),
  /** Requests that gave up waiting for a connection. */
  POOL_TIMEOUTS(Type.COUNTER, "pool"),
  /** The wait for a connection, including waits that timed out. */
  POOL_WAIT_DURATION(Type.HISTOGRAM, "pool"),
  /** The time from taking a connection to returning it. */
  POOL_USE_DURATION(Type.HISTOGRAM, "pool"),

  /** Requests that an ingress answered. Path and backend are empty if no route matched. */
  INGRESS_DURATION(Type.HISTOGRAM, "host", "path", "backend", "method", "status"),
  /** Requests that wait for a backend. */
  INGRESS_IN_FLIGHT(Type.GAUGE, "backend"),
  /** Responses of one instance of a backend. */
  INGRESS_SERVER_RESPONSES(Type.COUNTER, "backend", "server", "status"),
  /** Attempts that failed because the connection was refused or lost. */
  INGRESS_SERVER_CONNECTION_ERRORS(Type.COUNTER, "backend", "server"),
  /** 1 if the instance passes its health checks, otherwise 0. */
  INGRESS_SERVER_UP(Type.GAUGE, "backend", "server"),
  /** Health checks that failed while the instance was up. */
  INGRESS_SERVER_CHECK_FAILURES(Type.COUNTER, "backend", "server"),
  /** The instances of a backend that pass their health checks. */
  INGRESS_SERVERS_UP(Type.GAUGE, "backend"),
  /** Attempts that were repeated after a connection error. */
  INGRESS_RETRIES(Type.COUNTER, "backend"),
  /** When the certificate expires; absent without TLS. */
  INGRESS_CERTIFICATE_EXPIRY(Type.GAUGE, "host"),

  /** Lookups that a cache served; the result is {@code hit} or {@code miss}. */
  CACHE_LOOKUPS(Type.COUNTER, "cache", "result"),
  CACHE_ENTRIES(Type.GAUGE, "cache"),

  /** Messages that have not been acknowledged, including those being delivered. */
  QUEUE_DEPTH(Type.GAUGE, "queue", "partition"),
  /** The age of the oldest such message; 0 if there is none. */
  QUEUE_OLDEST_AGE(Type.GAUGE, "queue"),
  QUEUE_PUBLISHED(Type.COUNTER, "queue"),
  QUEUE_ACKNOWLEDGED(Type.COUNTER, "queue"),
  QUEUE_REDELIVERED(Type.COUNTER, "queue"),
  QUEUE_DEAD_LETTERED(Type.COUNTER, "queue"),
  /** The consumer instances that answer the queue's heartbeats. */
  QUEUE_CONSUMERS(Type.GAUGE, "queue"),
  /** Messages that a consumer processed; the result is {@code success} or {@code failure}. */
  MESSAGE_DURATION(Type.HISTOGRAM, "queue", "result"),

  /** Finished runs of a scheduled job; the result is {@code success} or {@code failure}. */
  JOB_RUNS(Type.COUNTER, "name", "result"),
  /** 1 while a run is in progress, otherwise 0. */
  JOB_RUNNING(Type.GAUGE, "name"),
  /** When the last successful run ended. */
  JOB_LAST_SUCCESS(Type.GAUGE, "name"),
  /** The duration of the last finished run. */
  JOB_LAST_DURATION(Type.GAUGE, "name"),

  /** 1 if the last probe got a 2xx response, otherwise 0. The target is a URL. */
  PROBE_SUCCESS(Type.GAUGE, "target"),
  PROBE_DURATION(Type.GAUGE, "target"),
  /** The HTTP status of the last probe; 0 if it got no response. */
  PROBE_STATUS(Type.GAUGE, "target"),
  /** The time that the last probe spent on name resolution. */
  PROBE_DNS_DURATION(Type.GAUGE, "target"),
  /** 1 if the last probe got a response over TLS, otherwise 0. */
  PROBE_TLS(Type.GAUGE, "target"),
  /** When the certificate expires; absent unless the last probe got a response over TLS. */
  PROBE_CERTIFICATE_EXPIRY(Type.GAUGE, "target"),

  /** Always 1, with the version that the process runs. */
  BUILD_INFO(Type.GAUGE, "version");

  /** How the values of a signal behave. */
  public enum Type {
    COUNTER,
    GAUGE,
    /** A distribution of durations, whose count is also a counter. */
    HISTOGRAM
  }

  private final Type type;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> attributes;

  Signal(Type type, String... attributes) {
    this.type = type;
    this.attributes = List.of(attributes);
  }

  public Type type() {
    return type;
  }

  /** The names of the attributes that distinguish its series, in order. */
  public List<String> attributes() {
    return attributes;
  }
}
