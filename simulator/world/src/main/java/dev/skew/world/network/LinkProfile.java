package dev.skew.world.network;

import java.time.Duration;

/**
 * The behavior of one direction of a link, as in tc-netem. A fault chains another profile after the
 * link's own, like a queueing discipline: latencies add up, and other impairments apply
 * independently.
 *
 * @param latency drawn for each packet
 * @param jitterCorrelation weight of the last draw of latency in the next, from 0 to below 1
 * @param loss which packets are lost
 * @param duplication which packets arrive twice
 * @param corruption which packets arrive with a flipped bit
 * @param reordering which packets skip the latency
 * @param bandwidth rate and queue; a rate keeps packets in order, as netem's does
 * @param fifo whether packets keep their order when their latencies differ; false in netem
 */
public record LinkProfile(
    Latency latency,
    double jitterCorrelation,
    Loss loss,
    Chance duplication,
    Chance corruption,
    Reordering reordering,
    Bandwidth bandwidth,
    boolean fifo) {

  /** No latency and no impairment. */
  public static final LinkProfile CLEAN =
      new LinkProfile(
          Latency.constant(Duration.ZERO),
          0,
          Loss.none(),
          Chance.NEVER,
          Chance.NEVER,
          Reordering.NONE,
          Bandwidth.UNLIMITED,
          /* fifo= */ false);

  public LinkProfile {
    Ratios.requireCorrelation("jitter correlation", jitterCorrelation);
  }

  public static LinkProfile of(Latency latency) {
    return CLEAN.withLatency(latency);
  }

  public static LinkProfile constant(Duration latency) {
    return of(Latency.constant(latency));
  }

  public LinkProfile withLatency(Latency value) {
    return new LinkProfile(
        value, jitterCorrelation, loss, duplication, corruption, reordering, bandwidth, fifo);
  }

  public LinkProfile withJitterCorrelation(double value) {
    return new LinkProfile(
        latency, value, loss, duplication, corruption, reordering, bandwidth, fifo);
  }

  public LinkProfile withLoss(Loss value) {
    return new LinkProfile(
        latency, jitterCorrelation, value, duplication, corruption, reordering, bandwidth, fifo);
  }

  public LinkProfile withLoss(double ratio) {
    return withLoss(Loss.of(ratio));
  }

  public LinkProfile withDuplication(Chance value) {
    return new LinkProfile(
        latency, jitterCorrelation, loss, value, corruption, reordering, bandwidth, fifo);
  }

  public LinkProfile withCorruption(Chance value) {
    return new LinkProfile(
        latency, jitterCorrelation, loss, duplication, value, reordering, bandwidth, fifo);
  }

  public LinkProfile withReordering(Reordering value) {
    return new LinkProfile(
        latency, jitterCorrelation, loss, duplication, corruption, value, bandwidth, fifo);
  }

  public LinkProfile withBandwidth(Bandwidth value) {
    return new LinkProfile(
        latency, jitterCorrelation, loss, duplication, corruption, reordering, value, fifo);
  }

  public LinkProfile withFifo(boolean value) {
    return new LinkProfile(
        latency, jitterCorrelation, loss, duplication, corruption, reordering, bandwidth, value);
  }

  /** Whether packets can be lost, so that an idle connection can time out. */
  boolean isLossy() {
    return !(loss instanceof Loss.None) || corruption.ratio() > 0 || bandwidth.isLimited();
  }

  /** Whether the latency is constant and there is no other impairment. */
  boolean isPlain() {
    return latency.isConstant()
        && !isLossy()
        && duplication.ratio() == 0
        && reordering.chance().ratio() == 0;
  }
}
