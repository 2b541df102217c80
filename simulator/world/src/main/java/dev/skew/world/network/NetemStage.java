package dev.skew.world.network;

import dev.skew.kernel.Seed;
import org.jspecify.annotations.Nullable;

/**
 * One queueing discipline of a link, following the logic of {@code netem_enqueue} in Linux's {@code
 * net/sched/sch_netem.c}. Each impairment has its own random stream, so changing the loss does not
 * change the latencies.
 */
final class NetemStage {

  static final long LOST = -1;
  static final long TAIL_DROPPED = -2;

  /** The random streams. */
  private enum Purpose {
    LATENCY(0, "latency"),
    LOSS(1, "loss"),
    DUPLICATION(2, "duplication"),
    CORRUPTION(3, "corruption"),
    REORDERING(4, "reordering");

    private static final Purpose[] ALL = values();

    private final int slot;
    private final String stream;

    Purpose(int slot, String stream) {
      this.slot = slot;
      this.stream = stream;
    }

    double correlation(LinkProfile profile) {
      return switch (this) {
        case LATENCY -> profile.jitterCorrelation();
        case LOSS -> profile.loss() instanceof Loss.Independent loss ? loss.correlation() : 0;
        case DUPLICATION -> profile.duplication().correlation();
        case CORRUPTION -> profile.corruption().correlation();
        case REORDERING -> profile.reordering().chance().correlation();
      };
    }
  }

  private final Seed seed;

  /** Created on first use. */
  private @Nullable CorrelatedUniform @Nullable [] draws;

  private LinkProfile profile;
  private boolean inBadState;
  private int sinceReordered;
  private long lastDepartureNanos;
  private boolean duplicated;
  private boolean corrupted;

  NetemStage(Seed seed, LinkProfile profile) {
    this.seed = seed;
    this.profile = profile;
  }

  private double draw(Purpose purpose) {
    @Nullable CorrelatedUniform[] streams = draws;
    if (streams == null) {
      streams = new CorrelatedUniform[Purpose.ALL.length];
      draws = streams;
    }
    CorrelatedUniform stream = streams[purpose.slot];
    if (stream == null) {
      stream = new CorrelatedUniform(seed.fork(purpose.stream, "").random());
      stream.setCorrelation(purpose.correlation(profile));
      streams[purpose.slot] = stream;
    }
    return stream.next();
  }

  LinkProfile profile() {
    return profile;
  }

  void setProfile(LinkProfile value) {
    profile = value;
    for (Purpose purpose : Purpose.ALL) {
      CorrelatedUniform stream = draws == null ? null : draws[purpose.slot];
      if (stream != null) {
        stream.setCorrelation(purpose.correlation(value));
      }
    }
  }

  /** Whether the last packet is to be duplicated. */
  boolean hasDuplicated() {
    return duplicated;
  }

  /** Whether this stage corrupted the last packet. */
  boolean hasCorrupted() {
    return corrupted;
  }

  /**
   * Passes one packet.
   *
   * @param mayDuplicate false for a duplicate, which netem never duplicates again
   * @return the departure time, or {@link #LOST} or {@link #TAIL_DROPPED}
   */
  long pass(long nowNanos, int bytes, boolean mayDuplicate) {
    int copies = 1;
    if (mayDuplicate && happens(profile.duplication(), Purpose.DUPLICATION)) {
      copies++;
    }
    if (isLost()) {
      copies--;
    }
    duplicated = copies > 1;
    corrupted = false;
    if (copies == 0) {
      return LOST;
    }
    corrupted = happens(profile.corruption(), Purpose.CORRUPTION);
    return isReordered() ? nowNanos : departure(nowNanos, bytes);
  }

  /** Passes an acknowledgment, which takes no bandwidth and is never duplicated. */
  long passAck(long nowNanos) {
    if (isLost() || happens(profile.corruption(), Purpose.CORRUPTION)) {
      return LOST;
    }
    if (isReordered()) {
      return nowNanos;
    }
    long readyNanos = nowNanos + latencyNanos();
    return profile.bandwidth().isLimited() || profile.fifo()
        ? Math.max(readyNanos, lastDepartureNanos)
        : readyNanos;
  }

  private boolean happens(Chance probability, Purpose purpose) {
    return probability.ratio() > 0 && draw(purpose) < probability.ratio();
  }

  private boolean isLost() {
    Loss loss = profile.loss();
    if (loss instanceof Loss.None) {
      return false;
    }
    if (loss instanceof Loss.Independent independent) {
      return draw(Purpose.LOSS) < independent.ratio();
    }
    return isLostInBurst((Loss.GilbertElliott) loss);
  }

  /** Netem's {@code loss_gilb_ell}: one draw for the transition, one for the packet. */
  private boolean isLostInBurst(Loss.GilbertElliott loss) {
    double transitionDraw = draw(Purpose.LOSS);
    double lossDraw = draw(Purpose.LOSS);
    if (inBadState) {
      inBadState = transitionDraw >= loss.toGood();
      return lossDraw < loss.lossInBad();
    }
    inBadState = transitionDraw < loss.toBad();
    return lossDraw < loss.lossInGood();
  }

  private boolean isReordered() {
    Reordering reordering = profile.reordering();
    if (reordering.chance().ratio() == 0) {
      return false;
    }
    if (sinceReordered < reordering.gap() - 1
        || draw(Purpose.REORDERING) >= reordering.chance().ratio()) {
      sinceReordered++;
      return false;
    }
    sinceReordered = 0;
    return true;
  }

  private long departure(long nowNanos, int bytes) {
    long departure = nowNanos + latencyNanos();
    Bandwidth bandwidth = profile.bandwidth();
    if (bandwidth.isLimited()) {
      return queuedDeparture(departure, bytes, bandwidth);
    }
    if (profile.fifo()) {
      departure = Math.max(departure, lastDepartureNanos);
      lastDepartureNanos = departure;
    }
    return departure;
  }

  private long latencyNanos() {
    Latency latency = profile.latency();
    return latency.isConstant() ? latency.meanNanos() : latency.sampleNanos(draw(Purpose.LATENCY));
  }

  /**
   * With a rate limit, transmission starts after the packet's latency and the previous packet. The
   * queue is bounded in bytes, as in bfifo; netem counts packets.
   */
  private long queuedDeparture(long readyNanos, int bytes, Bandwidth bandwidth) {
    long startNanos = Math.max(readyNanos, lastDepartureNanos);
    double waitingBytes = (startNanos - readyNanos) * (bandwidth.bitsPerSecond() / 8e9);
    if (waitingBytes + bytes > bandwidth.queueBytes()) {
      return TAIL_DROPPED;
    }
    lastDepartureNanos = startNanos + (long) (bytes * 8e9 / bandwidth.bitsPerSecond());
    return lastDepartureNanos;
  }
}
