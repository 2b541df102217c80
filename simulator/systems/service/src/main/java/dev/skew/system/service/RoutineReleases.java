package dev.skew.system.service;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.system.service.RolloutFaults.Release;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.PlannedFaults;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The harmless releases with which a course drill begins, for services that do not run in pods. */
final class RoutineReleases {

  private static final Duration EARLIEST = Duration.ofSeconds(1);
  private static final Duration LATEST = Duration.ofSeconds(5);

  private RoutineReleases() {}

  /** Releases about half of the services. None if they could replace a release of the timeline. */
  static List<TimelineEntry> of(Scenario scenario, Seed seed, List<Topology.Node> firstInstances) {
    if (scenario.timeline().stream()
        .anyMatch(each -> each.window().from().compareTo(LATEST) <= 0)) {
      return List.of();
    }
    List<Fault> planned = PlannedFaults.of(scenario.timeline()).faults();
    RandomSource random = seed.fork("noise", "releases").random();
    int certain = random.nextInt(Math.max(1, firstInstances.size()));
    List<TimelineEntry> entries = new ArrayList<>();
    for (int i = 0; i < firstInstances.size(); i++) {
      String service = ServicePlan.serviceOf(firstInstances.get(i).id().name());
      Version current = firstInstances.get(i).version();
      Version patch =
          new Version(current.major(), current.minor(), (current.patch() + 1) % Version.MAX_PART);
      Version version = random.nextBoolean(0.5) ? patch : current.next();
      boolean isTaken =
          planned.stream()
              .anyMatch(
                  each ->
                      each instanceof Release other
                          && other.service().equals(service)
                          && other.version().equals(version));
      if (random.nextBoolean(0.4) || i == certain) {
        Release release =
            new Release(
                service,
                !isTaken ? version : version.equals(patch) ? current.next() : patch,
                Flaws.NONE,
                0);
        entries.add(
            new TimelineEntry(
                "routine-release-" + service,
                new TimelineEntry.Window(EARLIEST, LATEST),
                null,
                FaultScript.of(FaultCommand.of(release, NodeSelector.ALL)),
                "",
                true,
                TimelineEntry.DEFAULT_PER_WEEK));
      }
    }
    return entries;
  }
}
