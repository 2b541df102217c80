package dev.skew.rehearse.run;

import dev.skew.rehearse.cluster.LinkProfiles;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.world.fault.FaultTargets.Links;
import dev.skew.world.fault.FaultTargets.Mending;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.network.Bandwidth;
import dev.skew.world.network.Chance;
import dev.skew.world.network.Latency;
import dev.skew.world.network.LinkProfile;
import dev.skew.world.network.LinkSelector;
import dev.skew.world.network.Loss;
import dev.skew.world.network.OverlayId;
import dev.skew.world.network.Partition;
import dev.skew.world.network.PartitionId;
import dev.skew.world.network.Reordering;
import dev.skew.world.network.VirtualNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Puts network faults on links. Each impairment is an overlay of its own, with one exception: netem
 * reorders by letting packets skip its delay, so a delay takes on the reordering of the same links.
 */
final class LinkFaults {

  /** One active fault other than a partition. It is compared by identity. */
  private static final class Overlay {
    private final NetworkFault fault;
    private final Links links;
    private OverlayId id;

    Overlay(NetworkFault fault, Links links, OverlayId id) {
      this.fault = fault;
      this.links = links;
      this.id = id;
    }
  }

  private final VirtualNetwork network;
  private final OverlayProfiles profiles;

  /** Oldest first. */
  private final List<Overlay> active = new ArrayList<>();

  LinkFaults(VirtualNetwork network, Model model) {
    this.network = network;
    this.profiles = new OverlayProfiles(ModelFeature.FAULTS_NEED_EFFECT.isIn(model));
  }

  Mending add(NetworkFault fault, Links links) {
    if (fault instanceof NetworkFault.Partition) {
      PartitionId id = network.partition(new Partition("fault", selector(links)));
      return () -> network.heal(id);
    }
    Overlay overlay = new Overlay(fault, links, addOverlay(links, fault.acceptNetwork(profiles)));
    active.add(overlay);
    updateReordering(overlay);
    return () -> remove(overlay);
  }

  private void remove(Overlay overlay) {
    if (active.remove(overlay)) {
      network.removeOverlay(overlay.id);
      updateReordering(overlay);
    }
  }

  /**
   * Joins or separates the oldest delay and reordering on the links of a fault that has changed.
   */
  private void updateReordering(Overlay changed) {
    if (!profiles.reorderingDelays()) {
      return;
    }
    Optional<Overlay> delay = oldest(NetworkFault.Delay.class, changed.links);
    Optional<Overlay> reorder = oldest(NetworkFault.Reorder.class, changed.links);
    if (delay.isPresent() && reorder.isPresent()) {
      Reordering reordering = reorderingOf((NetworkFault.Reorder) reorder.get().fault);
      replace(delay.get(), delay.get().fault.acceptNetwork(profiles).withReordering(reordering));
      replace(reorder.get(), LinkProfile.CLEAN);
    } else if (changed.fault instanceof NetworkFault.Reorder) {
      delay.ifPresent(each -> replace(each, each.fault.acceptNetwork(profiles)));
    } else if (changed.fault instanceof NetworkFault.Delay) {
      reorder.ifPresent(each -> replace(each, each.fault.acceptNetwork(profiles)));
    }
  }

  private Optional<Overlay> oldest(Class<? extends NetworkFault> kind, Links links) {
    return active.stream()
        .filter(each -> kind.isInstance(each.fault) && each.links.equals(links))
        .findFirst();
  }

  private void replace(Overlay overlay, LinkProfile profile) {
    network.removeOverlay(overlay.id);
    overlay.id = addOverlay(overlay.links, profile);
  }

  private OverlayId addOverlay(Links links, LinkProfile profile) {
    return network.addOverlay("fault", selector(links), profile);
  }

  private static Reordering reorderingOf(NetworkFault.Reorder fault) {
    return new Reordering(new Chance(fault.probability(), fault.correlation()), fault.gap());
  }

  private static LinkSelector selector(Links links) {
    LinkSelector forward = LinkSelector.fromTo(links.from(), links.to());
    return links.bothWays() ? forward.or(LinkSelector.fromTo(links.to(), links.from())) : forward;
  }

  /**
   * Converts each kind of network fault to a link profile overlay.
   *
   * @param reorderingDelays whether a reordering fault brings its own delay
   */
  private record OverlayProfiles(boolean reorderingDelays)
      implements NetworkFault.Handler<LinkProfile> {

    /** netem reorders by letting some packets skip its delay. This is the example of its manual. */
    private static final Duration REORDERING_DELAY = Duration.ofMillis(10);

    @Override
    public LinkProfile onPartition(NetworkFault.Partition fault) {
      throw new AssertionError("a partition is not a profile");
    }

    @Override
    public LinkProfile onDelay(NetworkFault.Delay fault) {
      Latency latency =
          switch (fault.spread()) {
            case UNIFORM -> Latency.uniform(fault.latency(), fault.jitter());
            case NORMAL -> Latency.normal(fault.latency(), fault.jitter());
            case PARETO -> Latency.pareto(fault.latency(), fault.jitter());
            case PARETONORMAL -> Latency.paretonormal(fault.latency(), fault.jitter());
            case LOGNORMAL -> Latency.lognormal(fault.latency(), fault.jitter());
          };
      return LinkProfile.of(latency).withJitterCorrelation(fault.correlation());
    }

    @Override
    public LinkProfile onLoss(NetworkFault.Loss fault) {
      Loss loss =
          fault.burst() > 1
              ? LinkProfiles.burstLoss(fault.probability(), fault.burst())
              : new Loss.Independent(fault.probability(), fault.correlation());
      return LinkProfile.CLEAN.withLoss(loss);
    }

    @Override
    public LinkProfile onDuplicate(NetworkFault.Duplicate fault) {
      return LinkProfile.CLEAN.withDuplication(
          new Chance(fault.probability(), fault.correlation()));
    }

    @Override
    public LinkProfile onReorder(NetworkFault.Reorder fault) {
      LinkProfile delayed =
          reorderingDelays
              ? LinkProfile.of(Latency.uniform(REORDERING_DELAY, Duration.ZERO))
              : LinkProfile.CLEAN;
      return delayed.withReordering(reorderingOf(fault));
    }

    @Override
    public LinkProfile onCorrupt(NetworkFault.Corrupt fault) {
      return LinkProfile.CLEAN.withCorruption(new Chance(fault.probability(), fault.correlation()));
    }

    @Override
    public LinkProfile onBandwidth(NetworkFault.Bandwidth fault) {
      return LinkProfile.CLEAN.withBandwidth(Bandwidth.of(fault.bitsPerSecond()));
    }

    @Override
    public LinkProfile onHeal(NetworkFault.Heal fault) {
      throw new AssertionError("healing is not a profile");
    }
  }
}
