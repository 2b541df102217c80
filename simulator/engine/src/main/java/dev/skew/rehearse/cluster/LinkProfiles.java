package dev.skew.rehearse.cluster;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import dev.skew.rehearse.scenario.Distribution;
import dev.skew.rehearse.scenario.LinkSettings;
import dev.skew.rehearse.scenario.LinkSettings.Link;
import dev.skew.world.network.Bandwidth;
import dev.skew.world.network.Chance;
import dev.skew.world.network.CongestionControl;
import dev.skew.world.network.Latency;
import dev.skew.world.network.LinkProfile;
import dev.skew.world.network.Loss;
import dev.skew.world.network.Reordering;
import dev.skew.world.network.VirtualNetwork;
import java.time.Duration;

/** Converts a scenario's link and latency settings to network profiles. */
public final class LinkProfiles {

  private LinkProfiles() {}

  public static Latency latency(Distribution distribution) {
    if (distribution instanceof Distribution.Constant constant) {
      return Latency.constant(constant.value());
    }
    if (distribution instanceof Distribution.Spread spread) {
      return latency(spread.shape(), spread.mean(), spread.jitter());
    }
    if (distribution instanceof Distribution.Empirical empirical) {
      return Latency.empirical(empirical.samples().stream().mapToLong(Duration::toNanos).toArray());
    }
    throw new AssertionError("unknown distribution " + distribution);
  }

  public static LinkProfile profile(Link link) {
    double lossProbability = link.loss().probability();
    Loss loss =
        lossProbability == 0
            ? Loss.of(0)
            : new Loss.Independent(lossProbability, link.loss().correlation());
    if (lossProbability > 0 && link.loss().burst() > 1) {
      loss = burstLoss(lossProbability, link.loss().burst());
    }
    return new LinkProfile(
        latency(link.latency()),
        link.jitterCorrelation(),
        loss,
        Chance.of(link.duplicate()),
        Chance.of(link.corrupt()),
        new Reordering(Chance.of(link.reorder().probability()), link.reorder().gap()),
        link.bandwidth().isLimited()
            ? new Bandwidth(link.bandwidth().bitsPerSecond(), link.bandwidth().queueBytes())
            : Bandwidth.UNLIMITED,
        link.fifo());
  }

  /**
   * Gilbert's model, with total loss in the bad state.
   *
   * @param ratio the long-run loss ratio
   * @param burst the mean number of consecutive losses
   */
  public static Loss burstLoss(double ratio, double burst) {
    double toGood = 1 / burst;
    double toBad = ratio >= 1 ? 1 : Math.min(1, toGood * ratio / (1 - ratio));
    return new Loss.GilbertElliott(toBad, ratio >= 1 ? 0 : toGood, 1, 0);
  }

  private static Latency latency(Distribution.Shape shape, Duration mean, Duration jitter) {
    return switch (shape) {
      case UNIFORM -> Latency.uniform(mean, jitter);
      case NORMAL -> Latency.normal(mean, jitter);
      case PARETO -> Latency.pareto(mean, jitter);
      case PARETONORMAL -> Latency.paretonormal(mean, jitter);
      case LOGNORMAL -> Latency.lognormal(mean, jitter);
    };
  }

  /** A network in which every link has the default profile. */
  public static VirtualNetwork network(
      LinkSettings links, EventQueue queue, Trace trace, Seed seed) {
    VirtualNetwork network = new VirtualNetwork(queue, trace, seed, profile(links.standard()));
    network.setCongestionControl(
        switch (links.congestionControl()) {
          case CUBIC -> CongestionControl.CUBIC;
          case BBR -> CongestionControl.BBR;
        });
    return network;
  }
}
