package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.network.VirtualNetwork;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Samples the links affected by faults once a second and stores the changes for a trainer, evicting
 * the oldest beyond {@value #MAX_LINKS} links.
 */
public final class LinkRecorder implements Onlooker {

  private static final int MAX_LINKS = 500_000;

  private final VirtualNetwork network;
  private final TreeMap<Long, List<TouchedLink>> changes = new TreeMap<>(Map.of(0L, List.of()));
  private int linkCount;
  private long nextNanos = SimTime.SECOND;

  public LinkRecorder(VirtualNetwork network) {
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
    return network.touchedLinks();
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
