package dev.skew.rehearse.tune;

import dev.skew.rehearse.placement.Placement;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the node of a cluster that holds the most services with a single replica. */
final class WeakestNode implements RunListener {
  private final List<String> services;

  /** The node of each service. */
  private final List<String> nodes = new ArrayList<>();

  private WeakestNode(List<String> services) {
    this.services = services;
  }

  /**
   * Builds the cluster to see where its scheduler puts the pods, which does not depend on the seed.
   * Empty if no service in pods has a single replica.
   */
  static Optional<String> of(Scenario system) {
    List<String> services =
        Placed.in(Names.of(system)).stream()
            .filter(each -> each.replicas() == 1)
            .map(Placed::program)
            .filter(each -> !DraftFacts.of(system).added().contains(each))
            .toList();
    if (services.isEmpty()) {
      return Optional.empty();
    }
    WeakestNode finder = new WeakestNode(services);
    Run.begin(RunRequest.of(system, 1), finder).close();
    return finder.nodes.stream()
        .max(Comparator.comparingInt(node -> Collections.frequency(finder.nodes, node)));
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    Placement placement = cluster.find(Placement.class).orElseThrow();
    services.stream()
        .flatMap(each -> placement.endpoints(each).stream())
        .forEach(pod -> nodes.add(cluster.guests().machineOf(pod).name()));
    return List.of();
  }
}
