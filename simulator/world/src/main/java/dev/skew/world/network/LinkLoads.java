package dev.skew.world.network;

import dev.skew.kernel.SimTime;
import dev.skew.world.sampling.LoadGauge;
import dev.skew.world.sampling.Sampling;
import java.util.HashMap;
import java.util.Map;

/** Tells the sampling of a run about links on which the result depends on the rate of messages. */
final class LinkLoads {

  /**
   * A lost or late packet holds up those behind it. Below these bounds, that affects few requests.
   */
  private static final double MIN_LOSS_RATIO = 0.005;

  private static final long MIN_JITTER_NANOS = 10 * SimTime.MILLISECOND;

  /** The headers of Ethernet, IP and TCP. */
  private static final int HEADER_BYTES = 66;

  private final Sampling sampling;
  private final Map<Link, LoadGauge> gauges = new HashMap<>(); // never iterated

  LinkLoads(Sampling sampling) {
    this.sampling = sampling;
  }

  /** Assumes that a message stands for a whole sample, which can only overestimate the load. */
  void onSend(Link link, WireMessage message) {
    if (link.isCut() || !link.dependsOnRate()) {
      return;
    }
    LoadGauge gauge = gauges.computeIfAbsent(link, this::newGauge);
    for (LinkProfile profile : link.profiles()) {
      if (holdsUpPackets(profile)) {
        gauge.markContended();
      } else if (profile.bandwidth().isLimited()) {
        double bits = sampling.currentWeight() * Byte.SIZE * (message.sizeBytes() + HEADER_BYTES);
        gauge.addWork(bits * SimTime.SECOND / profile.bandwidth().bitsPerSecond());
      }
    }
  }

  /** Whether what happens to a message depends on how many others cross the link. */
  static boolean dependsOnRate(LinkProfile profile) {
    return !profile.isPlain() && (holdsUpPackets(profile) || profile.bandwidth().isLimited());
  }

  private static boolean holdsUpPackets(LinkProfile profile) {
    long jitterNanos = profile.latency().sampleNanos(0.9) - profile.latency().sampleNanos(0.5);
    return profile.loss().meanRatio() + profile.corruption().ratio() >= MIN_LOSS_RATIO
        || profile.reordering().chance().ratio() > 0
        || jitterNanos >= MIN_JITTER_NANOS;
  }

  private LoadGauge newGauge(Link link) {
    return sampling.gauge(
        "the link from %s to %s".formatted(link.from.node().name(), link.to.node().name()));
  }
}
