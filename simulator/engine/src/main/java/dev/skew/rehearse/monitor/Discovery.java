package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Everything that a monitoring system can scrape in a cluster. */
final class Discovery {
  private final Cluster cluster;
  private final TelemetryTargets targets;
  private final List<TargetSource.Targets> sources;
  private final List<Candidate> fixed;
  private final List<Candidate> duplicates;
  private IdentityHashMap<TargetSource.Guest, List<Candidate>> guests =
      new IdentityHashMap<>(); // never iterated

  /**
   * @param includeCustom whether to include the metrics that no real exporter has
   */
  Discovery(Cluster cluster, boolean includeCustom, MonitoringProfile profile) {
    this.cluster = cluster;
    targets = new TelemetryTargets(cluster, includeCustom, profile);
    sources =
        Plugins.of(TargetSource.class).stream()
            .map(each -> each.targets(cluster, profile.metrics()))
            .toList();
    fixed = new ArrayList<>(targets.ofNodes());
    for (TargetSource.Targets source : sources) {
      source.endpoints().forEach(each -> targets.candidate(each, () -> true).ifPresent(fixed::add));
    }
    duplicates =
        fixed.stream()
            .map(Candidate::endpoint)
            .filter(each -> each.target().equals(DiscoveredTarget.KUBE_STATE))
            .flatMap(each -> targets.candidate(new SecondInstance(each), () -> true).stream())
            .toList();
  }

  /** They must look before each scrape. */
  List<Onlooker> onlookers() {
    return sources.stream().flatMap(each -> each.onlookers().stream()).toList();
  }

  /** The targets of all nodes, listed or not, and of the pods that exist now. */
  List<Candidate> candidates() {
    List<Candidate> all = new ArrayList<>(fixed);
    if (new ScrapeQuirk.Duplicate().isIn(cluster.injections())) {
      all.addAll(duplicates);
    }
    IdentityHashMap<TargetSource.Guest, List<Candidate>> before = guests;
    guests = new IdentityHashMap<>();
    for (TargetSource.Targets source : sources) {
      for (TargetSource.Guest guest : source.guests().get()) {
        List<Candidate> known = before.get(guest);
        List<Candidate> own = known == null ? targets.of(guest) : known;
        guests.put(guest, own);
        all.addAll(own);
      }
    }
    return all;
  }
}
