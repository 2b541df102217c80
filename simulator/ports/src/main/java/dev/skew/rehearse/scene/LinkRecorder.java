package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Samples the links affected by faults once a second and stores the changes for a trainer, evicting
 * the oldest beyond {@value #MAX_LINKS} links.
 */
public final class LinkRecorder implements Onlooker {

  private static final int MAX_LINKS = 500_000;

  /** The largest role whose pairs of machines are all checked. */
  private static final int MAX_PEERS = 100;

  private final VirtualNetwork network;
  private final List<List<NodeId>> roles;
  private final TreeMap<Long, List<TouchedLink>> changes = new TreeMap<>(Map.of(0L, List.of()));
  private int linkCount;
  private long nextNanos = SimTime.SECOND;

  public LinkRecorder(VirtualNetwork network, Premises premises) {
    Map<String, List<NodeId>> byRole = new TreeMap<>();
    premises.machines().stream()
        .filter(each -> each.handle() != null)
        .forEach(
            each -> byRole.computeIfAbsent(each.role(), first -> new ArrayList<>()).add(each.id()));
    this.roles = byRole.values().stream().filter(each -> each.size() <= MAX_PEERS).toList();
    this.network = network;
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    nextNanos = atNanos + SimTime.SECOND;
    List<TouchedLink> links = now();
    if (links.equals(changes.lastEntry().getValue())) {
      return;
    }
    changes.put(atNanos, links);
    linkCount += links.size();
    while (linkCount > MAX_LINKS && changes.size() > 1) {
      linkCount -= changes.pollFirstEntry().getValue().size();
    }
  }

  /** The currently affected links. */
  public List<TouchedLink> now() {
    return affected(network, roles);
  }

  /**
   * The network lists only links that have been used. The sides of a partition also depend on the
   * idle ones, such as those between two replicas.
   */
  static List<TouchedLink> affected(VirtualNetwork network, List<List<NodeId>> roles) {
    List<TouchedLink> used = network.touchedLinks();
    if (used.stream().noneMatch(TouchedLink::isCut)) {
      return used;
    }
    Set<TouchedLink> links =
        new TreeSet<>(Comparator.comparing(TouchedLink::from).thenComparing(TouchedLink::to));
    links.addAll(used);
    for (List<NodeId> peers : roles) {
      for (NodeId from : peers) {
        peers.stream()
            .filter(to -> !to.equals(from) && !network.canReach(from, to))
            .forEach(to -> links.add(new TouchedLink(from, to, /* isCut= */ true, 0, 0)));
      }
    }
    return List.copyOf(links);
  }

  /** The latest sample at or before the given time; empty if it was evicted. */
  public List<TouchedLink> at(long nanos) {
    Map.Entry<Long, List<TouchedLink>> before = changes.floorEntry(nanos);
    return before == null ? List.of() : before.getValue();
  }

  @Override
  public long estimatedBytes() {
    return linkCount * 80L + changes.size() * 100L;
  }
}
