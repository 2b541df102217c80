package dev.skew.rehearse.scenario;

import dev.skew.world.application.Application;
import java.time.Duration;
import java.util.List;

/**
 * The services and the calls between them. Defaults follow the libraries that each feature models,
 * with every protection disabled.
 *
 * @param services the first is the entry point for users
 * @param deadlines whether calls propagate their remaining time
 * @param cancellation whether a caller cancels a call that it abandons
 * @param application the endpoints, pools and components; its type is not part of the Java API
 */
public record CallGraph(
    List<Service> services,
    List<Call> edges,
    boolean deadlines,
    boolean cancellation,
    Application application) {

  /** A graph of services that only call each other. */
  public CallGraph(
      List<Service> services, List<Call> edges, boolean deadlines, boolean cancellation) {
    this(services, edges, deadlines, cancellation, Application.NONE);
  }

  public CallGraph {
    services = List.copyOf(services);
    edges = List.copyOf(edges);
  }

  /** No services. */
  public static final CallGraph NONE = new CallGraph(List.of(), List.of(), false, false);

  public List<String> serviceNames() {
    return services.stream().map(Service::name).toList();
  }

  /** The services and data stores that a service calls. */
  public List<String> calleesOf(String service) {
    return edges.stream().filter(edge -> edge.from().equals(service)).map(Call::to).toList();
  }

  public List<String> edgeNames() {
    return edges.stream().map(edge -> edge.from() + ":" + edge.to()).toList();
  }

  /**
   * One service.
   *
   * @param concurrency the requests that an instance processes at once
   * @param queue the maximum number of waiting requests
   * @param work its own processing time per request
   * @param stateful whether writes take effect here
   * @param idempotency whether it deduplicates writes
   * @param measuresLatencyWith the clock by which it ranks the instances of its callees
   */
  public record Service(
      String name,
      int concurrency,
      int queue,
      Distribution work,
      Shedding shed,
      boolean stateful,
      boolean idempotency,
      LatencyMeter measuresLatencyWith) {

    public static final Service DEFAULT =
        new Service(
            "",
            200,
            1_000,
            Distributions.micros(2_000),
            Shedding.DEFAULT,
            /* stateful= */ false,
            /* idempotency= */ false,
            LatencyMeter.NOTHING);
  }

  /** How a caller measures its callees' latencies. */
  public enum LatencyMeter implements Labelled.ByName {
    /** No measurement; instances are called round-robin. */
    NOTHING,
    /** Measures a latency as the difference of two wall-clock readings. */
    WALL_CLOCK,
    MONOTONIC
  }

  /** The load shedding policy. */
  public enum ShedPolicy implements Labelled.ByName {
    NONE,
    /** Sheds non-critical requests once the queue reaches a limit. */
    QUEUE_LENGTH,
    /** Sheds requests that have waited too long (controlled delay). */
    CODEL,
    /** Sheds all non-critical requests. */
    NON_CRITICAL
  }

  /**
   * The rejection of requests before the queue is full.
   *
   * @param limit the queue length limit, for {@code QUEUE_LENGTH}
   * @param target the maximum wait in a standing queue, for {@code CODEL}
   * @param interval the time after which a queue counts as standing, for {@code CODEL}
   */
  public record Shedding(ShedPolicy by, int limit, Duration target, Duration interval) {

    public static final Shedding DEFAULT =
        new Shedding(ShedPolicy.NONE, 10, Duration.ofMillis(5), Duration.ofMillis(100));
  }

  /**
   * The calls from one service to another.
   *
   * @param share the fraction of the caller's requests that need the callee
   * @param optional whether a request succeeds without it
   * @param concurrency the maximum calls in flight per instance; 0 for no limit
   */
  public record Call(
      String from,
      String to,
      double share,
      boolean optional,
      Duration timeout,
      int concurrency,
      Retry retry,
      Budget budget,
      Breaker breaker,
      Cache cache,
      OutlierDetection outlierDetection) {

    public static final Call DEFAULT =
        new Call(
            "",
            "",
            1,
            /* optional= */ false,
            Duration.ofSeconds(1),
            0,
            Retry.DEFAULT,
            Budget.DEFAULT,
            Breaker.DEFAULT,
            Cache.DEFAULT);

    /** A call without outlier detection. */
    public Call(
        String from,
        String to,
        double share,
        boolean optional,
        Duration timeout,
        int concurrency,
        Retry retry,
        Budget budget,
        Breaker breaker,
        Cache cache) {
      this(
          from,
          to,
          share,
          optional,
          timeout,
          concurrency,
          retry,
          budget,
          breaker,
          cache,
          OutlierDetection.DEFAULT);
    }

    /** A copy between two other services. */
    public Call between(String caller, String callee) {
      return new Call(
          caller,
          callee,
          share,
          optional,
          timeout,
          concurrency,
          retry,
          budget,
          breaker,
          cache,
          outlierDetection);
    }

    /** A copy for another fraction of the requests. */
    public Call forShare(double other) {
      return new Call(
          from,
          to,
          other,
          optional,
          timeout,
          concurrency,
          retry,
          budget,
          breaker,
          cache,
          outlierDetection);
    }
  }

  /**
   * A retry policy.
   *
   * @param attempts retries after the first attempt
   * @param base the backoff before the first retry, doubled for each further one
   * @param cap the maximum backoff
   * @param jitter whether the delay is drawn between zero and the backoff
   */
  public record Retry(int attempts, Duration base, Duration cap, boolean jitter) {

    public static final Retry DEFAULT =
        new Retry(2, Duration.ofMillis(25), Duration.ofMillis(250), /* jitter= */ true);
  }

  /**
   * A retry budget, as a fraction of the caller's requests.
   *
   * @param minPerSecond the retries that each instance may send regardless of its request rate
   * @param ttl how long a request counts toward the budget
   */
  public record Budget(boolean enabled, double share, double minPerSecond, Duration ttl) {

    public static final Budget DEFAULT = new Budget(false, 0.2, 10, Duration.ofSeconds(10));
  }

  /**
   * A circuit breaker.
   *
   * @param window the number of recent calls over which the failure rate is computed
   * @param minimumCalls the calls needed before it can open
   * @param failures the failure rate at which it opens
   * @param open how long it stays open
   * @param trials the calls permitted while half-open
   */
  public record Breaker(
      boolean enabled, int window, int minimumCalls, double failures, Duration open, int trials) {

    public static final Breaker DEFAULT =
        new Breaker(/* enabled= */ false, 100, 100, 0.5, Duration.ofSeconds(60), 10);
  }

  /**
   * The ejection of failing instances from load balancing.
   *
   * @param ejection the length of a first ejection
   * @param maxEjected the fraction of the instances that may be ejected at once
   */
  public record OutlierDetection(
      boolean enabled, int consecutiveErrors, Duration ejection, double maxEjected) {

    public static final OutlierDetection DEFAULT =
        new OutlierDetection(/* enabled= */ false, 5, Duration.ofSeconds(30), 0.1);
  }

  /** A caller's cache of read results. */
  public record Cache(CacheMode mode, Duration ttl, int capacity, boolean deleteOnError) {

    public static final Cache DEFAULT =
        new Cache(CacheMode.OFF, Duration.ofSeconds(60), 100_000, /* deleteOnError= */ false);
  }

  /** When cached entries are served. */
  public enum CacheMode implements Labelled.ByName {
    OFF,
    /** Serves entries until their TTL expires. */
    ON,
    /** Regardless of their age. */
    STALE
  }
}
