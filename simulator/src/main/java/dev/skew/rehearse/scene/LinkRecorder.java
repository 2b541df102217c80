package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.network.VirtualNetwork;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers which links faults touched, so that a trainer can look back. It looks once a second,
 * and keeps what has changed; of more than {@value #MOST_LINKS} links it forgets the oldest.
 */
public final class LinkRecorder implements Onlooker {

  private static final int MOST_LINKS = 500_000;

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
    while (linkCount > MOST_LINKS && changes.size() > 1) {
      linkCount -= changes.pollFirstEntry().getValue().size();
    }
  }

  /** As they are now. */
  public List<TouchedLink> now() {
    return network.touchedLinks();
  }

  /**
   * As they were at the last look that is not later than an instant; none where that is forgotten.
   */
  public List<TouchedLink> at(long nanos) {
    Map.Entry<Long, List<TouchedLink>> before = changes.floorEntry(nanos);
    return before == null ? List.of() : before.getValue();
  }

  @Override
  public long estimatedBytes() {
    return linkCount * 80L + changes.size() * 100L;
  }
}
