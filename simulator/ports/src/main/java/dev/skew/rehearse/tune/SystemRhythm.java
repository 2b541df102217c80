package dev.skew.rehearse.tune;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.application.Application;
import dev.skew.world.application.Kind;
import dev.skew.world.plugin.Plugins;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The times that decide how much of a run of a system must be simulated, in milliseconds.
 *
 * @param startupMillis until the system serves its usual load; empty if that takes many minutes
 * @param reactionMillis the longest time that can pass before it reacts to a fault, as when a
 *     cached entry expires
 * @param scrapeCycleMillis the period after which the scrapes of all targets repeat
 * @param jobCycleMillis the period after which its frequent scheduled jobs repeat too; 0 if it has
 *     none
 */
public record SystemRhythm(
    OptionalLong startupMillis, long reactionMillis, long scrapeCycleMillis, long jobCycleMillis) {

  /** Enough for elections, connections and the usual timeouts. */
  private static final Duration USUAL = Duration.ofSeconds(30);

  /** A workload that starts by then has its usual load after {@link #USUAL}. */
  private static final Duration PROMPT_START = Duration.ofSeconds(10);

  /** A reaction that comes this soon shows while a run is watched for a steady state. */
  private static final Duration NOTICEABLE = Duration.ofMinutes(1);

  /** Each ejection of an outlier lasts longer than the one before, for about this long. */
  private static final Duration GROWING_EJECTIONS = Duration.ofMinutes(30);

  /** Pods are evicted, scaled down and backed off after up to five minutes. */
  private static final Duration POD_REACTION = Duration.ofMinutes(6);

  /** No run lasts longer, so a longer cycle never completes either. */
  private static final long MAX_CYCLE_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Reads the times from the settings of a system.
   *
   * @param system the system, with the workloads that run
   * @param faults the faults that apply to it, which name its jobs
   */
  public static SystemRhythm of(Scenario system, List<ApplicableFault> faults) {
    boolean hasServices =
        faults.stream().anyMatch(each -> each.target().values().containsKey("service"));
    CallGraph graph = hasServices ? system.machinery().services() : CallGraph.NONE;
    boolean hasPods = Placed.hasHosts(system.topology());

    List<Duration> delays = delaysOf(graph);
    Plugins.of(ReactionTimes.class).forEach(each -> delays.addAll(each.reactionTimes(system)));
    delays.removeIf(each -> each.compareTo(NOTICEABLE) <= 0);
    delays.add(hasPods ? POD_REACTION : USUAL);
    long scrapeCycle =
        RunCoverage.scrapeMillisByJob(system).values().stream()
            .reduce(
                commonCycle(
                    USUAL.toMillis(), system.monitoring().longestScrapeInterval().toMillis()),
                SystemRhythm::commonCycle);
    long jobCycle =
        faults.stream()
            .filter(each -> each.isTimely() && !each.target().period().isZero())
            .map(each -> commonCycle(scrapeCycle, each.target().period().toMillis()))
            .reduce(SystemRhythm::commonCycle)
            .orElse(0L);
    return new SystemRhythm(
        startupOf(system, graph, hasPods),
        Collections.max(delays).toMillis(),
        scrapeCycle,
        jobCycle);
  }

  /** The shortest time after which two cycles both repeat. */
  public static long commonCycle(long oneMillis, long otherMillis) {
    long divisor = BigInteger.valueOf(oneMillis).gcd(BigInteger.valueOf(otherMillis)).longValue();
    return Math.min(MAX_CYCLE_MILLIS, oneMillis / divisor * otherMillis);
  }

  /** The cache of a call starts empty, and a late workload is missing from history. */
  private static OptionalLong startupOf(Scenario system, CallGraph graph, boolean hasPods) {
    Duration lastStart =
        system.workloads().stream()
            .map(Workload::start)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    boolean hasColdCache =
        graph.edges().stream().anyMatch(call -> call.cache().mode() != CallGraph.CacheMode.OFF);
    if (hasColdCache || lastStart.compareTo(Calibration.LATEST_START) > 0) {
      return OptionalLong.empty();
    }
    boolean isPrompt = !hasPods && lastStart.compareTo(PROMPT_START) <= 0;
    return OptionalLong.of(USUAL.multipliedBy(isPrompt ? 1 : 2).toMillis());
  }

  private static List<Duration> delaysOf(CallGraph graph) {
    Application application = graph.application();
    List<Duration> delays = new ArrayList<>(List.of(application.names().ttl()));
    for (String service : graph.serviceNames()) {
      application.serverOf(service).workerTimeout().ifPresent(delays::add);
      application
          .tokensOf(service)
          .ifPresent(each -> delays.add(each.lifetime().plus(each.leeway())));
      delayOf(application.kindOf(service)).ifPresent(delays::add);
    }
    for (CallGraph.Call call : graph.edges()) {
      if (call.breaker().enabled()) {
        delays.add(call.breaker().open());
      }
      if (call.outlierDetection().enabled()) {
        delays.add(GROWING_EJECTIONS);
      }
    }
    return delays;
  }

  private static Optional<Duration> delayOf(Kind kind) {
    if (kind instanceof Kind.Cache cache) {
      return cache.ttl();
    }
    if (kind instanceof Kind.Ingress ingress) {
      return Optional.of(
          ingress.healthCheck().interval().multipliedBy(ingress.healthCheck().fall()));
    }
    if (kind instanceof Kind.MessageQueue queue) {
      return Optional.of(queue.redelivery().multipliedBy(queue.maxDeliveries()));
    }
    if (kind instanceof Kind.Prober prober) {
      return prober.probes().stream().map(Kind.Probe::interval).max(Comparator.naturalOrder());
    }
    return Optional.empty();
  }
}
