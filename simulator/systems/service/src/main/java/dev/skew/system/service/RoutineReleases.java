package dev.skew.system.service;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.system.service.RolloutFaults.Configure;
import dev.skew.system.service.RolloutFaults.Release;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.PlannedFaults;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.PlannedEntry;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The harmless deploys that precede the incident of a course drill. */
final class RoutineReleases {

  private static final Duration EARLIEST = Duration.ofSeconds(1);
  private static final Duration LATEST = Duration.ofSeconds(5);

  /** Leaves a rollout of pods the time to finish. */
  private static final Duration ROLLOUT = Duration.ofSeconds(45);

  private static final List<String> SETTINGS =
      List.of(
          "LOG_LEVEL=info",
          "FEATURE_FLAGS=v2",
          "METRICS_INTERVAL=30s",
          "TZ=UTC",
          "LOG_FORMAT=json");

  private RoutineReleases() {}

  /**
   * Changes one or two services that the timeline leaves alone, so that the earliest change is not
   * the cause.
   *
   * @param tags the tags of the services that can be rolled out without errors, in a fixed order
   */
  static List<TimelineEntry> beforeIncident(
      Scenario scenario, Seed seed, Map<String, String> tags) {
    List<TimelineEntry> planned =
        PlannedEntry.of(scenario.timeline(), seed).stream().map(PlannedEntry::entry).toList();
    Duration until =
        planned.stream()
            .filter(each -> !each.benign())
            .map(each -> each.window().from().minus(ROLLOUT))
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    List<String> services = new ArrayList<>(tags.keySet());
    for (Fault fault : PlannedFaults.of(planned).faults()) {
      String place = FaultTypes.of(fault).placeOf(fault);
      services.remove(place);
      Placed.in(Names.of(scenario)).stream()
          .filter(each -> each.workload().equals(place))
          .forEach(each -> services.remove(each.program()));
    }
    RandomSource random = seed.fork("noise", "changes").random();
    int count = until.compareTo(LATEST) <= 0 ? 0 : 1 + random.nextInt(2);
    List<TimelineEntry> entries = new ArrayList<>();
    while (entries.size() < count && !services.isEmpty()) {
      String service = services.remove(random.nextInt(services.size()));
      Fault change = change(service, tags.getOrDefault(service, ""), random);
      entries.add(
          entry("routine-change-" + service, LATEST.plusSeconds(1), until.plusSeconds(1), change));
    }
    return entries;
  }

  private static Fault change(String service, String tag, RandomSource random) {
    if (tag.matches(Version.PATTERN) && random.nextBoolean(0.6)) {
      return new Release(service, Version.parse(tag).next(), Flaws.NONE, 0);
    }
    String[] setting = SETTINGS.get(random.nextInt(SETTINGS.size())).split("=", 2);
    return new Configure(service, setting[0], setting[1], Flaws.NONE, 0);
  }

  private static TimelineEntry entry(String id, Duration from, Duration to, Fault change) {
    return new TimelineEntry(
        id,
        new TimelineEntry.Window(from, to),
        null,
        FaultScript.of(FaultCommand.of(change, NodeSelector.ALL)),
        "",
        /* benign= */ true,
        TimelineEntry.DEFAULT_PER_WEEK);
  }

  /**
   * Releases about half of the services on machines. None if they could replace a release of the
   * timeline.
   */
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
        Version alternative = version.equals(patch) ? current.next() : patch;
        Release release = new Release(service, isTaken ? alternative : version, Flaws.NONE, 0);
        entries.add(entry("routine-release-" + service, EARLIEST, LATEST, release));
      }
    }
    return entries;
  }
}
