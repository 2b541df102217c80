package dev.skew.rehearse.assume;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;

/**
 * A kind of setting that deployment files seldom state, but that can decide whether a fault pages.
 */
public enum Aspect implements Keyword {
  TIMEOUT(
      Scope.CALL,
      "timeout",
      "a duration such as 3s, or none",
      "the options of the client in the code; many clients have no timeout by default"),
  WAIT(
      Scope.CALL,
      "pool.wait",
      "a duration such as 30s, or none",
      "the connection or checkout timeout in the options of the pool"),
  RETRIES(
      Scope.CALL,
      "retry.attempts",
      "a number from 0 to 100",
      "the options of the client in the code, and any service mesh"),
  KEEPALIVE(
      Scope.CALL,
      "idleTimeout",
      "0s, a duration such as 30s, or none",
      "the idle timeout of the client or its pool; it is 0s if each request connects anew"),
  OPTIONAL(
      Scope.CALL, "optional", "true or false", "the error handling around the call in the code"),
  TTL(
      Scope.CACHE,
      "cache.ttl",
      "a duration from 1s to 1d, or none",
      "the code that fills the cache, or the TTL of a key in it"),
  DELIVERIES(
      Scope.QUEUE,
      "messageQueue.maxDeliveries",
      "a number from 1 to 1000, or unlimited",
      "the retry options of the job library, or the dead-letter policy of the queue"),
  HEALTH(
      Scope.SERVER,
      "health.calls",
      "databases or none",
      "the handler of the path that the load balancer or the readiness probe checks"),
  ABANDONED(
      Scope.SERVER,
      "countsAbandoned",
      "when-finished, as-499 or never",
      "its request metrics, after you cancel a slow request with curl --max-time"),
  WORKERS(
      Scope.SERVER,
      "concurrency",
      "a number from 1 to 100000, or unlimited",
      "the number of threads or processes in the options of its server"),
  SCRAPES(
      Scope.SERVER,
      "scrapesNeedWorker",
      "workers or separate",
      "the port of its metrics; a route of the application needs a worker"),
  POOL(
      Scope.CALL,
      "pool.size",
      "a number from 1 to 100000, or none",
      "the largest size in the options of the pool; it is none if the client has no pool"),
  PATIENCE(
      Scope.USERS,
      "requests.timeout",
      "a duration from 1s to 1h",
      "the timeout of the browser's or the app's client");

  public static final String NONE = "none";
  public static final String UNLIMITED = "unlimited";

  private static final int MAX_WORKERS = 100_000;
  private static final int MAX_CONNECTIONS = 100_000;

  /** Stands for all workloads in the name of a setting. */
  static final String USERS = "users";

  /** What has the setting. */
  enum Scope {
    CALL,
    SERVER,
    CACHE,
    QUEUE,
    USERS
  }

  final Scope scope;
  private final String key;
  private final String expected;
  private final String whereToLook;

  Aspect(Scope scope, String key, String expected, String whereToLook) {
    this.scope = scope;
    this.key = key;
    this.expected = expected;
    this.whereToLook = whereToLook;
  }

  /**
   * Its keys in an entry of {@code services.edges}, {@code services.graph} or {@code workloads}.
   */
  List<String> path() {
    return List.of(key.split("\\.", -1));
  }

  /** The values that an answer can have, in words. */
  public String expected() {
    return expected;
  }

  /** Where a team finds the real value. */
  public String whereToLook() {
    return whereToLook;
  }

  boolean accepts(String value) {
    return switch (this) {
      case TIMEOUT, WAIT ->
          value.equals(NONE) || isDuration(value, Duration.ofMillis(1), Duration.ofHours(1));
      case TTL ->
          value.equals(NONE) || isDuration(value, Duration.ofSeconds(1), Duration.ofDays(1));
      case KEEPALIVE -> value.equals(NONE) || isDuration(value, Duration.ZERO, Duration.ofHours(1));
      case SCRAPES -> value.matches("workers|separate");
      case RETRIES -> isCount(value, 0, 100);
      case DELIVERIES -> value.equals(UNLIMITED) || isCount(value, 1, 1_000);
      case WORKERS -> value.equals(UNLIMITED) || isCount(value, 1, MAX_WORKERS);
      case POOL -> value.equals(NONE) || isCount(value, 1, MAX_CONNECTIONS);
      case PATIENCE -> isDuration(value, Duration.ofSeconds(1), Duration.ofHours(1));
      case OPTIONAL -> value.matches("true|false");
      case HEALTH -> value.matches("databases|none");
      case ABANDONED -> value.matches("when-finished|as-499|never");
    };
  }

  private static boolean isDuration(String value, Duration least, Duration most) {
    try {
      Duration duration = Quantities.duration(value);
      return duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean isCount(String value, int least, int most) {
    return value.matches("0|[1-9]\\d{0,8}")
        && Integer.parseInt(value) >= least
        && Integer.parseInt(value) <= most;
  }

  /** An accepted value as a scenario has it. */
  Object written(String value) {
    return switch (this) {
      case TIMEOUT, WAIT, KEEPALIVE, TTL, ABANDONED, PATIENCE -> value;
      case POOL -> value.equals(NONE) ? value : Integer.valueOf(value);
      case SCRAPES -> value.equals("workers");
      case RETRIES -> Integer.valueOf(value);
      case DELIVERIES -> value.equals(UNLIMITED) ? 0 : Integer.parseInt(value);
      case WORKERS -> value.equals(UNLIMITED) ? MAX_WORKERS : Integer.parseInt(value);
      case OPTIONAL -> Boolean.valueOf(value);
      case HEALTH -> value.equals(NONE) ? List.of() : List.of(value);
    };
  }
}
