package dev.skew.map.trial;

import dev.skew.kernel.SimTime;
import dev.skew.map.trial.Strains.Sign;
import dev.skew.map.trial.Strains.Strain;
import dev.skew.rehearse.monitor.SignalSource;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.node.NodeHandle;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Finds the {@link Strains} of a run, by comparing the services during its fault with those before.
 */
final class StrainSampler implements Onlooker {
  private static final long INTERVAL_NANOS = 15 * SimTime.SECOND;
  private static final long[] SLOW_NANOS = {SimTime.SECOND};

  /** A smaller rise in a share of the calls is left to chance. */
  private static final double MIN_RISE = 0.005;

  private static final double MOST = 0.7;

  /** Requests pile up from this many more than twice the healthy number. */
  private static final int MIN_PILE = 5;

  private record Edge(String from, String to) {}

  /** Counts of attempts. */
  private record Calls(long total, long failed, long timedOut, long slow) {
    static final Calls NONE = new Calls(0, 0, 0, 0);

    Calls plus(Calls other) {
      return new Calls(
          total + other.total, failed + other.failed, timedOut + other.timedOut, slow + other.slow);
    }

    Calls minus(Calls other) {
      return new Calls(
          total - other.total, failed - other.failed, timedOut - other.timedOut, slow - other.slow);
    }

    double share(ToLongFunction<Calls> part) {
      return part.applyAsLong(this) / (double) Math.max(1, total);
    }
  }

  /** The attempts of one process that ended alike. Its counts outlive the process. */
  private record Attempts(
      Edge edge, boolean haveFailed, boolean haveTimedOut, Durations durations) {
    Calls count() {
      long count = durations.count();
      return new Calls(
          count,
          haveFailed ? count : 0,
          haveTimedOut ? count : 0,
          durations.buckets(SLOW_NANOS)[1]);
    }
  }

  private final Cluster cluster;
  private final long faultNanos;
  private final Set<Attempts> attempts = new LinkedHashSet<>();
  private final Set<Strain> found = new LinkedHashSet<>();
  private final Map<String, Double> healthyInFlight = new HashMap<>(); // never iterated
  private Map<Edge, Calls> healthy = Map.of();
  private long nextNanos;

  StrainSampler(Cluster cluster) {
    this.cluster = cluster;
    Scenario scenario = cluster.scenario();
    this.faultNanos =
        scenario.timeline().stream()
            .mapToLong(each -> each.window().from().toNanos())
            .min()
            .orElse(0);
    this.nextNanos = cluster.find(SignalSource.class).isPresent() ? faultNanos : Long.MAX_VALUE;
    long patienceNanos =
        scenario.workloads().stream()
            .mapToLong(each -> each.requests().timeout().toNanos())
            .min()
            .orElse(0);
    cluster.observeCompletions(
        (invocation, completion) -> {
          // A client's clock can run slightly fast.
          if (completion.atNanos() > faultNanos
              && completion.atNanos() - invocation.invokedNanos() > 0.99 * patienceNanos) {
            found.add(new Strain(Sign.ABANDONED, "", ""));
          }
        });
  }

  long faultNanos() {
    return faultNanos;
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    boolean isHealthy = nextNanos == faultNanos;
    nextNanos += INTERVAL_NANOS;
    SignalSource services = cluster.find(SignalSource.class).orElseThrow();
    for (NodeHandle server : Backlogs.serversOf(cluster)) {
      services
          .serviceOf(server)
          .ifPresent(
              name -> services.collectMeasured(server, atNanos, new Sampler(name, isHealthy)));
    }
    if (isHealthy) {
      healthy = callsByEdge();
    }
  }

  private Map<Edge, Calls> callsByEdge() {
    Map<Edge, Calls> sums = new LinkedHashMap<>();
    attempts.forEach(each -> sums.merge(each.edge, each.count(), Calls::plus));
    return sums;
  }

  Strains result() {
    callsByEdge()
        .forEach(
            (edge, calls) -> {
              Calls before = healthy.getOrDefault(edge, Calls.NONE);
              compare(edge, before, calls.minus(before));
            });
    return new Strains(found);
  }

  private void compare(Edge edge, Calls before, Calls during) {
    Predicate<ToLongFunction<Calls>> rises =
        part -> during.share(part) > before.share(part) + MIN_RISE;
    addIf(rises.test(Calls::failed), Sign.FAILED, edge.from, edge.to);
    addIf(during.share(Calls::failed) > MOST, Sign.MOSTLY_FAILED, edge.from, edge.to);
    addIf(rises.test(Calls::timedOut), Sign.TIMED_OUT, edge.from, edge.to);
    addIf(rises.test(Calls::slow), Sign.WAITED, edge.from, "");
    addIf(rises.test(Calls::slow), Sign.WAITED, edge.from, edge.to);
  }

  private void addIf(boolean isSeen, Sign sign, String component, String peer) {
    if (isSeen) {
      found.add(new Strain(sign, component, peer));
    }
  }

  private final class Sampler implements SignalSink {
    private final String service;
    private final boolean isHealthy;

    Sampler(String service, boolean isHealthy) {
      this.service = service;
      this.isHealthy = isHealthy;
    }

    @Override
    public void value(Signal signal, List<String> attributes, double value) {
      if (isHealthy) {
        if (signal == Signal.REQUEST_IN_FLIGHT) {
          healthyInFlight.merge(service, value, Math::max);
        }
        return;
      }
      switch (signal) {
        case REQUEST_IN_FLIGHT ->
            addIf(
                value >= 2 * healthyInFlight.getOrDefault(service, 0.0) + MIN_PILE,
                Sign.WAITED,
                service,
                "");
        case REQUEST_QUEUED -> addIf(value > 0, Sign.SATURATED, service, "");
        case POOL_PENDING -> addIf(value > 0, Sign.WAITED, service, attributes.get(0));
        case POOL_TIMEOUTS -> addIf(value > 0, Sign.TIMED_OUT, service, attributes.get(0));
        case QUEUE_REDELIVERED, QUEUE_DEAD_LETTERED ->
            addIf(value > 0, Sign.UNDELIVERED, attributes.get(0), "");
        default -> {}
      }
    }

    @Override
    public void durations(Signal signal, List<String> attributes, Durations durations) {
      if (signal == Signal.CALL_DURATION || signal == Signal.QUERY_DURATION) {
        String error = attributes.get(signal.attributes().indexOf("error"));
        String status =
            signal == Signal.CALL_DURATION
                ? attributes.get(signal.attributes().indexOf("status"))
                : "";
        boolean haveFailed = !error.isEmpty() || status.startsWith("4") || status.startsWith("5");
        attempts.add(
            new Attempts(
                new Edge(service, attributes.get(0)),
                haveFailed,
                error.equals("timeout"),
                durations));
      }
    }
  }
}
