package dev.skew.system.service;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;

/** The drill classes of the faults of an application. */
final class ServiceFaultClasses {
  static final FaultClass POOL =
      new FaultClass(
              183,
              "pool-exhaustion",
              "compare the active connections of each pool with its size and its traffic",
              List.of("ConnectionPoolExhausted"),
              "pool-leak")
          .describedAs("a connection pool has no free connection");
  static final FaultClass CONNECTION_LEAK =
      new FaultClass(102, "connection-leak", POOL.whereToLook(), POOL.alerts())
          .describedAs("a client uses up the database's connections");
  static final FaultClass COLD_CACHE =
      new FaultClass(
              184,
              "cold-cache",
              "compare the hit ratio of the cache with its earlier level",
              List.of("CacheHitRatioDropped"),
              "stampede")
          .describedAs("cache misses overload the origin");
  static final FaultClass POISON =
      new FaultClass(
              185,
              "poison-message",
              "compare the depth of the partitions, and read the log of the consumer",
              List.of("QueueMessagesOld"),
              "poison",
              "blocked-queue")
          .describedAs("a message that always fails blocks a queue");
  static final FaultClass RATE_LIMIT =
      new FaultClass(
              186,
              "rate-limit",
              "search the logs of the callers for status 429 (kubectl logs)",
              List.of("DependencyRateLimiting"),
              "throttled")
          .describedAs("an external service rejects calls over its limit");

  static final FaultClass STALE_ADDRESS =
      new FaultClass(
              187,
              "stale-address",
              "compare the errors in the log of each service with the roles of the database servers",
              List.of("DependencyFailing"),
              "stale-connection",
              "stale-primary")
          .describedAs("a service still writes to a former primary");

  private ServiceFaultClasses() {}
}
