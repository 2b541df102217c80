package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/** A fault of links, in tc-netem's terms. */
public sealed interface NetworkFault extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onNetwork(this);
  }

  <R> R acceptNetwork(Handler<R> handler);

  /** The affected links; {@link Reach#BOTH_WAYS} if irrelevant. */
  Reach reach();

  /** The cause, with {@link Cause#AUTO} resolved. */
  default Cause cause() {
    if (reach().cause() != Cause.AUTO) {
      return reach().cause();
    }
    boolean isInboundRule =
        this instanceof Loss loss
            && loss.isIndependent()
            && reach().direction() == Direction.INBOUND;
    return this instanceof Partition || isInboundRule ? Cause.FIREWALL : Cause.QDISC;
  }

  /** A visitor over the kinds of network fault. */
  interface Handler<R> {
    R onPartition(Partition fault);

    R onDelay(Delay fault);

    R onLoss(Loss fault);

    R onDuplicate(Duplicate fault);

    R onReorder(Reorder fault);

    R onCorrupt(Corrupt fault);

    R onBandwidth(Bandwidth fault);

    R onHeal(Heal fault);
  }

  /** The distribution of jitter; netem's {@code distribution}. */
  enum Spread implements Keyword {
    UNIFORM,
    NORMAL,
    PARETO,
    PARETONORMAL,
    LOGNORMAL
  }

  /** Silently drops all traffic between the selected nodes and their peers. */
  record Partition(Reach reach) implements NetworkFault {

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onPartition(this);
    }

    @Override
    public Fault withoutCause() {
      return new Partition(reach.withCause(Cause.AUTO));
    }
  }

  /**
   * Adds latency to every packet.
   *
   * @param jitter half width (uniform) or deviation of the distribution around {@code latency}
   * @param correlation the correlation of a packet's jitter with the previous one's, in [0, 1)
   */
  record Delay(Duration latency, Duration jitter, double correlation, Spread spread, Reach reach)
      implements NetworkFault {

    public Delay {
      Ranges.notNegative("latency", latency);
      Ranges.notNegative("jitter", jitter);
      Ranges.correlation(correlation);
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onDelay(this);
    }

    @Override
    public Fault withoutCause() {
      return new Delay(latency, jitter, correlation, spread, reach.withCause(Cause.AUTO));
    }

    @Override
    public boolean isNeutral() {
      return latency.isZero() && jitter.isZero();
    }
  }

  /**
   * Drops packets.
   *
   * @param probability fraction of packets lost in the long run
   * @param correlation the correlation of a packet's loss with the previous one's, in [0, 1)
   * @param burst mean number of packets lost in a row (Gilbert-Elliott); 1 for none
   */
  record Loss(double probability, double correlation, double burst, Reach reach)
      implements NetworkFault {

    public Loss {
      Ranges.ratio("probability", probability);
      Ranges.correlation(correlation);
      if (correlation > 0 && burst > 1) {
        throw new IllegalArgumentException("correlation and burst are mutually exclusive");
      }
      Ranges.between("burst", burst, 1, 10_000);
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onLoss(this);
    }

    @Override
    public Fault withoutCause() {
      return new Loss(probability, correlation, burst, reach.withCause(Cause.AUTO));
    }

    /** Whether each packet is lost independently of the previous one. */
    public boolean isIndependent() {
      return correlation == 0 && burst == 1;
    }

    @Override
    public boolean isNeutral() {
      return probability == 0;
    }
  }

  /** Packets arrive twice. */
  record Duplicate(double probability, double correlation, Reach reach) implements NetworkFault {

    public Duplicate {
      Ranges.ratio("probability", probability);
      Ranges.correlation(correlation);
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onDuplicate(this);
    }

    @Override
    public Fault withoutCause() {
      return new Duplicate(probability, correlation, reach.withCause(Cause.AUTO));
    }

    @Override
    public boolean isNeutral() {
      return probability == 0;
    }
  }

  /**
   * Sends some packets immediately, ahead of delayed ones.
   *
   * @param gap every n-th packet is a candidate; 1 for all
   */
  record Reorder(double probability, double correlation, int gap, Reach reach)
      implements NetworkFault {

    public Reorder {
      Ranges.ratio("probability", probability);
      Ranges.correlation(correlation);
      if (gap < 1) {
        throw new IllegalArgumentException("gap must be at least 1, got " + gap);
      }
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onReorder(this);
    }

    @Override
    public Fault withoutCause() {
      return new Reorder(probability, correlation, gap, reach.withCause(Cause.AUTO));
    }

    @Override
    public boolean isNeutral() {
      return probability == 0;
    }
  }

  /** Flips a bit in packets, which fails their checksum. */
  record Corrupt(double probability, double correlation, Reach reach) implements NetworkFault {

    public Corrupt {
      Ranges.ratio("probability", probability);
      Ranges.correlation(correlation);
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onCorrupt(this);
    }

    @Override
    public Fault withoutCause() {
      return new Corrupt(probability, correlation, reach.withCause(Cause.AUTO));
    }

    @Override
    public boolean isNeutral() {
      return probability == 0;
    }
  }

  /** Limits the bandwidth of links. */
  record Bandwidth(long bitsPerSecond, Reach reach) implements NetworkFault {

    public Bandwidth {
      if (bitsPerSecond <= 0) {
        throw new IllegalArgumentException("bandwidth must be positive, got " + bitsPerSecond);
      }
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onBandwidth(this);
    }

    @Override
    public Fault withoutCause() {
      return new Bandwidth(bitsPerSecond, reach.withCause(Cause.AUTO));
    }
  }

  /** Ends the active network faults that affect the selected nodes. */
  record Heal() implements NetworkFault {

    @Override
    public Reach reach() {
      return Reach.BOTH_WAYS;
    }

    @Override
    public <R> R acceptNetwork(Handler<R> handler) {
      return handler.onHeal(this);
    }
  }
}
