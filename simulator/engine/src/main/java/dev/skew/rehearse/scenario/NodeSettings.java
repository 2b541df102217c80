package dev.skew.rehearse.scenario;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The timing of the machines. {@code docs/fidelity.md} gives the origin of each profile's values.
 *
 * @param standard the default for nodes without an override
 * @param byNode complete settings by node name, with omitted values taken from {@code standard}
 * @param profile the source of the values that the file omits
 * @param sharedHost the host of all machines; empty if each has its own CPU and disk
 */
public record NodeSettings(
    Machine standard,
    Map<String, Machine> byNode,
    Profile profile,
    Optional<SharedHost> sharedHost) {

  public static final NodeSettings DEFAULT = Profile.TYPICAL.settings();

  /** The defaults of model 1, which is frozen. */
  static final NodeSettings MODEL_1 = Profile.CONSTANT.settings();

  public NodeSettings {
    byNode = OrderedMaps.copy(byNode);
  }

  /** Machines with their own CPUs and disks. */
  public NodeSettings(Machine standard, Map<String, Machine> byNode) {
    this(standard, byNode, Profile.TYPICAL, Optional.empty());
  }

  public Machine of(String node) {
    return byNode.getOrDefault(node, standard);
  }

  /** A named set of defaults. */
  public enum Profile implements Labelled.ByName {
    /** Separate virtual machines with SSDs, whose latencies have a tail. */
    TYPICAL,
    /** Separate machines on which every step takes a fixed time. */
    CONSTANT,
    /** The two-core host on which the etcd recordings were made. */
    LAB;

    /**
     * Whether the nodes of a role first start in their order, as a provisioned cluster does. A
     * replica that started before its source would otherwise wait a minute to connect again.
     */
    public boolean startsInOrder() {
      return this != CONSTANT;
    }

    NodeSettings settings() {
      return switch (this) {
        case TYPICAL -> new NodeSettings(Machine.DEFAULT, Map.of(), this, Optional.empty());
        case CONSTANT -> new NodeSettings(Machine.CONSTANT, Map.of(), this, Optional.empty());
        case LAB -> new NodeSettings(Machine.LAB, Map.of(), this, Optional.of(SharedHost.LAB));
      };
    }
  }

  /**
   * One machine.
   *
   * @param service the processing time per message
   * @param queueBound the queue length above which messages are dropped
   * @param boot the startup time of a process
   * @param wakeUp the scheduling delay of a message that arrives at an idle process
   * @param handOver the time to pass a request between threads of the server
   */
  public record Machine(
      Distribution service,
      int queueBound,
      Distribution boot,
      Disk disk,
      Distribution wakeUp,
      Duration handOver) {

    /** Recorded restarts took 36 to 133 ms, which includes up to 100 ms for a heartbeat. */
    private static final Distribution RECORDED_BOOT =
        new Distribution.Spread(
            Distribution.Shape.UNIFORM, Duration.ofMillis(30), Duration.ofMillis(5));

    /**
     * The fsync times were measured on one virtual machine, except for the 99.9th percentile. The
     * wake-up times were fitted to the write latency of a three-member etcd cluster on it.
     */
    public static final Machine DEFAULT =
        new Machine(
            Distributions.micros(20),
            10_000,
            RECORDED_BOOT,
            Disk.DEFAULT,
            Percentiles.micros(25, 75, 185, 900, 1_800),
            Duration.ZERO);

    private static final Machine CONSTANT =
        new Machine(
            Distributions.micros(20),
            10_000,
            Distributions.micros(35_000),
            new Disk(Distributions.micros(10), Distributions.micros(330), 0));

    /** The shared host models the scheduling delay. */
    private static final Machine LAB =
        new Machine(
            Distributions.lognormalMicros(62, 25),
            100_000,
            RECORDED_BOOT,
            new Disk(Distributions.micros(30), Distributions.lognormalMicros(300, 110), 0),
            Distributions.micros(0),
            Duration.ofNanos(80_000));

    /** A machine without scheduling delays. */
    public Machine(Distribution service, int queueBound, Distribution boot, Disk disk) {
      this(service, queueBound, boot, disk, Distributions.micros(0), Duration.ZERO);
    }
  }

  /**
   * A disk with a write-ahead log.
   *
   * @param append the latency of a buffered write
   * @param fsync the latency of an fsync
   * @param capacityBytes 0 for no limit
   */
  public record Disk(Distribution append, Distribution fsync, long capacityBytes) {

    public static final Disk DEFAULT =
        new Disk(Distributions.micros(30), Percentiles.micros(250, 330, 440, 600, 1_500), 0);
  }

  /**
   * A host whose cores and disk all machines share, as containers do.
   *
   * @param loadAverage the host's load average, of which the machines account for 1
   * @param coldFactor the additional cost of work after a long sleep, as a multiple of its cost
   * @param coldAfter the sleep after which half of that applies
   * @param stallInterval the mean time between stalls of all cores
   * @param contention the fraction of wake-ups that wait when other work occupies every core
   * @param contentionWait the mean length of that wait
   * @param speedVariation the standard deviation of the logarithm of the host's speed between runs
   * @param gateway the latency added to each client request and each reply
   */
  public record SharedHost(
      int cores,
      double loadAverage,
      double coldFactor,
      Duration coldAfter,
      Duration stallInterval,
      Distribution stall,
      double contention,
      Duration contentionWait,
      double speedVariation,
      Distribution gateway) {

    static final SharedHost LAB =
        new SharedHost(
            2,
            0,
            0.9,
            Duration.ofMillis(1),
            Duration.ofMillis(400),
            Percentiles.micros(1_070, 1_590, 4_640, 21_500, 36_000),
            0.04,
            Duration.ofNanos(300_000),
            0.107,
            Distributions.lognormalMicros(190, 65));

    /** The fraction of the cores that other work occupies. */
    public double occupancy() {
      return occupancy(loadAverage, cores);
    }

    /** The fraction of a host's cores that other work occupies at a load average. */
    public static double occupancy(double loadAverage, int cores) {
      return Math.max(0, Math.min(1, (loadAverage - 1) / cores));
    }
  }
}
