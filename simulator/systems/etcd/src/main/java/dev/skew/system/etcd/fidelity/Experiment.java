package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One recorded experiment, with its setup and measurements. */
public sealed interface Experiment {

  /** The data common to all experiments. */
  Recorded recorded();

  default String name() {
    return recorded().name();
  }

  /** Whether its values come from one run of sequential requests. */
  default boolean isSequential() {
    return this instanceof Latency || this instanceof SlowMember;
  }

  /**
   * The recorded data of an experiment of any type.
   *
   * @param name unique within a set of recordings
   * @param columns the setup, as given by the recording's columns
   * @param repetitions how often the whole experiment was run
   */
  record Recorded(String name, Map<String, String> columns, int repetitions, List<Series> series) {

    public Recorded {
      columns = Collections.unmodifiableMap(new LinkedHashMap<>(columns));
      series = List.copyOf(series);
    }
  }

  /**
   * The cluster and its peer network.
   *
   * @param oneWayMillis constant delay in each direction of each peer link
   * @param lossRatio independent loss probability of each packet on the peer links
   * @param emulated whether peer packets pass through the userspace switch, which adds a small
   *     delay
   * @param ramDisk whether data directories were on tmpfs, where a sync is free
   */
  record Cluster(
      int nodes,
      double oneWayMillis,
      double lossRatio,
      boolean preVote,
      boolean emulated,
      boolean ramDisk) {

    static Cluster of(int nodes, double oneWayMillis) {
      return new Cluster(nodes, oneWayMillis, 0, false, true, false);
    }

    Cluster withLoss(double ratio) {
      return new Cluster(nodes, oneWayMillis, ratio, preVote, emulated, ramDisk);
    }

    Cluster withHardware(boolean isEmulated, boolean hasRamDisk) {
      return new Cluster(nodes, oneWayMillis, lossRatio, preVote, isEmulated, hasRamDisk);
    }

    Cluster withPreVote(boolean on) {
      return new Cluster(nodes, oneWayMillis, lossRatio, on, emulated, ramDisk);
    }
  }

  /** The leader fails, another is elected, and the old leader returns. */
  record Failover(Recorded recorded, Cluster cluster, Mode mode) implements Experiment {

    /** How the leader fails. */
    public enum Mode {
      CRASH,
      STOP,
      ISOLATE,
      IFDOWN
    }
  }

  /** One client sends sequential requests over one connection. */
  record Latency(Recorded recorded, Cluster cluster, List<Block> blocks) implements Experiment {

    public Latency {
      blocks = List.copyOf(blocks);
    }
  }

  /** One member's links are slow and jittery. */
  record SlowMember(
      Recorded recorded, Cluster cluster, boolean reorder, boolean slowLeader, List<Block> blocks)
      implements Experiment {

    public SlowMember {
      blocks = List.copyOf(blocks);
    }
  }

  /**
   * Some members are temporarily partitioned.
   *
   * @param leaderSide whether the leader is among the isolated members
   */
  record Partition(
      Recorded recorded, Cluster cluster, int isolated, boolean leaderSide, double seconds)
      implements Experiment {}

  /**
   * Leases are granted sequentially and left to expire.
   *
   * @param crashAfterMillis the time from the first grant to the leader's crash; 0 for no crash
   */
  record Leases(
      Recorded recorded,
      Cluster cluster,
      double ttlSeconds,
      int leases,
      double grantIntervalMillis,
      double crashAfterMillis)
      implements Experiment {}

  /** Leadership is transferred on request. */
  record MoveLeader(Recorded recorded, Cluster cluster) implements Experiment {}

  /**
   * A closed-loop writer uses the members round-robin while the leader fails and recovers.
   *
   * @param mode crash or isolate
   * @param fromSeconds the writer's start, relative to the fault
   * @param recoverAfterSeconds the time from the fault to the restart or heal
   * @param toSeconds the writer's end, relative to the fault
   */
  record WriterTimeline(
      Recorded recorded,
      Cluster cluster,
      Failover.Mode mode,
      double fromSeconds,
      double recoverAfterSeconds,
      double toSeconds)
      implements Experiment {}

  /**
   * A sequence of identical requests to one member.
   *
   * @param operation put, lin_read or serial_read
   * @param target leader, follower, fast_follower or slow_follower
   * @param intervalMillis the request interval; 0 for back-to-back requests
   * @param loadAverage the load average of the host at that time
   */
  record Block(
      String operation, String target, int requests, double intervalMillis, double loadAverage) {

    String metric() {
      return operation + " " + target;
    }
  }

  /** Collects values by metric in the order in which metrics appear. */
  final class SeriesBuilder {

    private final Map<String, List<Double>> values = new LinkedHashMap<>();
    private final Map<String, Series.Unit> units = new LinkedHashMap<>();

    void addMillis(String metric, double millis) {
      add(metric, Series.Unit.MILLIS, millis);
    }

    void addCount(String metric, long count) {
      add(metric, Series.Unit.COUNT, (double) count);
    }

    void add(String metric, Series.Unit unit, double value) {
      values.computeIfAbsent(metric, m -> new ArrayList<>()).add(value);
      units.put(metric, unit);
    }

    List<Series> build() {
      List<Series> series = new ArrayList<>();
      values.forEach(
          (metric, all) ->
              series.add(
                  new Series(
                      metric,
                      units.getOrDefault(metric, Series.Unit.MILLIS),
                      all.stream().mapToDouble(Double::doubleValue).toArray())));
      return series;
    }
  }
}
