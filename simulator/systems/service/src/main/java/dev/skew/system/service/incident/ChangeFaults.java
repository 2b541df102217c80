package dev.skew.system.service.incident;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.RecordedApplication.Period;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.HostFault;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the fault that reproduces a change.
 *
 * @param own the user's scenario, if the fault is to run on it
 */
record ChangeFaults(ApplicationDraft draft, Period period, Optional<Scenario> own) {
  private static final Kind ERRORS =
      ofService("errors", aimed(ServiceFault.Fail.class).with("share", Kind.SHARE));

  /** A rise of CPU use is a change of its own. */
  private static final Kind SLOWDOWN =
      ofService(
          "slowdown",
          aimed(ServiceFault.Slow.class).with("factor", Kind.FACTOR).with("waiting", true));

  private static final Kind TRAFFIC =
      Kind.fault(
          "change of traffic",
          chaos(Fault.Workload.class).with("factor", Kind.FACTOR).toString(),
          "load");
  private static final Kind CPU =
      Kind.fault("CPU load", chaos(HostFault.CpuHog.class).toString(), "cpu");
  private static final Kind MEMORY =
      Kind.fault(
          "memory growth",
          chaos(HostFault.MemoryLeak.class).with("process", "server").toString(),
          "memory");

  /** More would make the simulated host kill the process, which the data may not show. */
  private static final double MAX_LEAK_MIB = 1024;

  private static final double MAX_TRAFFIC_FACTOR = 100;

  /** A fault that began in a gap of the data starts this long before the next sample. */
  private static final long LEAD_MILLIS = 10_000;

  private static ChaosLine aimed(Class<? extends Fault> type) {
    return chaos(type).with("service", Kind.NODES);
  }

  private static Kind ofService(String label, ChaosLine command) {
    return Kind.fault(label, command.toString(), "service release");
  }

  /** Returns empty if the scenario lacks the service, or the data a size. */
  Optional<DetectedFault> of(Change change) {
    String service = change.service();
    boolean isKnown =
        own.map(each -> each.machinery().services().serviceNames())
            .orElse(draft.services())
            .contains(service);
    Episode when = when(change);
    if (change.quantity() == Quantity.TRAFFIC) {
      double factor = change.level() / Math.max(change.usual(), 1e-9);
      return Optional.of(
          fault(TRAFFIC, change, when)
              .withEstimatedSize(Math.max(0.001, Math.min(MAX_TRAFFIC_FACTOR, factor))));
    }
    if (!isKnown || change.quantity() == Quantity.FAILURES) {
      return Optional.empty();
    }
    if (change.quantity().isResource()) {
      return ofResource(change, when);
    }
    if (change.quantity() == Quantity.ERRORS) {

      return Optional.of(fault(ERRORS, change, when).withEstimatedSize(change.addedShare()));
    }
    double work = Math.max(1e-4, change.usual() * draft.ownPart(service));
    return Optional.of(fault(SLOWDOWN, change, when).withEstimatedSize(1 + change.rise() / work));
  }

  /** Nothing is compared with these faults, so their times are fixed. */
  private Optional<DetectedFault> ofResource(Change change, Episode range) {
    List<String> nodes =
        own.map(scenario -> scenario.topology().nodes().stream().map(node -> node.id().name()))
            .orElseGet(
                () ->
                    IntStream.range(0, draft.instances(change.service()))
                        .mapToObj(i -> change.service() + "-" + i))
            .filter(name -> name.matches(change.service() + "-\\d+"))
            .toList();
    boolean isCpu = change.quantity() == Quantity.CPU;
    if (nodes.isEmpty() || (!isCpu && !change.series().unit().equals("B"))) {
      return Optional.empty();
    }
    long start = (range.before() + range.first()) / 2;
    long end = range.isOpen() ? Episode.OPEN : (range.last() + range.after()) / 2;
    Episode fixed = new Episode(start, start, range.isOpen() ? start : end, end, range.samples());
    String flags =
        (isCpu ? hog(nodes.get(0)) : leak(change, nodes.size()))
            + "--nodes "
            + String.join(",", nodes);
    return Optional.of(fault(isCpu ? CPU : MEMORY, change, fixed).withFlags(flags));
  }

  /** One thread for each CPU keeps all of them busy, and leaves enough time for the requests. */
  private String hog(String node) {
    int cores =
        own.map(each -> each.machinery().section(HostSettings.class).of(node).cores())
            .orElseGet(draft::cores);
    return "--threads " + cores + " ";
  }

  private static String leak(Change change, int instances) {
    Curve during = change.series().curve().during(change.when());
    double growth = during.quantile(0.95) - change.usual();
    long reached = during.episodes(value -> value >= change.usual() + 0.9 * growth).get(0).first();
    double mib = Math.max(1, Math.min(MAX_LEAK_MIB, growth / instances / (1 << 20)));
    double seconds = Math.max(1, (reached - change.when().first()) / 1000.0);
    return "--rate %dKiB/s --limit %dMiB "
        .formatted(Math.max(1, Math.round(1024 * mib / seconds)), Math.round(mib));
  }

  private static DetectedFault fault(Kind kind, Change change, Episode when) {
    return DetectedFault.of(
        kind, List.of(change.service()), when, "Its " + change.describe() + ".");
  }

  /** A rate spreads an event over neighboring samples, so the ranges are wider than a step. */
  private Episode when(Change change) {
    Episode seen = change.when();
    long slack = period.intervalMillis() / 2;
    boolean isInGap = seen.before() < period.firstMillis();
    long earliest =
        isInGap
            ? period.firstMillis() - LEAD_MILLIS
            : Math.max(period.firstMillis(), seen.before() - slack);
    return new Episode(
        earliest,
        isInGap ? earliest : seen.first() + slack,
        seen.last() - slack,
        seen.after() > period.lastMillis() ? Episode.OPEN : seen.after() + slack,
        seen.samples());
  }
}
