package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Classifies each second as healthy, degraded or failed for the clients of each target.
 *
 * <p>An operation counts in every second in which it was in flight, because a blocked client sends
 * no new requests and would otherwise hide an outage (G. Tene's coordinated omission). Operations
 * still in flight at the end are not counted.
 */
final class DegradationMeter implements Meter.OfCompletions {

  /**
   * The minimum fraction of operations that succeed in time in a healthy second. A service with a
   * 99.9 % SLO pages at a burn rate of 14.4, which is 1.44 % errors (Google, The Site Reliability
   * Workbook, 2018, chapter 5).
   */
  static final double HEALTHY_RATIO = 1 - 14.4 * 0.001;

  /**
   * The latency limit: up to a second, a user's flow of thought is not interrupted (J. Nielsen,
   * Usability Engineering, 1993, section 5.5).
   */
  static final long LATENCY_LIMIT_NANOS = SimTime.SECOND;

  /** An outage ends after this many healthy seconds. */
  private static final int RECOVERY_SECONDS = 5;

  private final ToIntFunction<NodeId> targetOf;
  private final ToDoubleFunction<DegradationMeter> value;
  private final boolean isEstimated;
  private final List<TargetCounts> targets = new ArrayList<>();
  private long fromSecond;

  /**
   * Creates a meter that reports one of the derived values.
   *
   * @param targetOf maps a node to its target's index, from 0 without gaps
   * @param isEstimated see {@link Model#estimatesOutages}
   */
  DegradationMeter(
      ToIntFunction<NodeId> targetOf,
      boolean isEstimated,
      ToDoubleFunction<DegradationMeter> value) {
    this.targetOf = targetOf;
    this.isEstimated = isEstimated;
    this.value = value;
  }

  /** A meter for the targets and the model of a cluster. */
  static DegradationMeter of(Cluster cluster, ToDoubleFunction<DegradationMeter> value) {
    return new DegradationMeter(
        byRole(cluster), cluster.scenario().model().estimatesOutages(), value);
  }

  /** Nodes of one role serve one target. */
  static ToIntFunction<NodeId> byRole(Cluster cluster) {
    List<String> roles = roles(cluster);
    return node -> Math.max(0, roles.indexOf(cluster.roleOf(node)));
  }

  /** The roles of nodes, and then those of the servers in pods. */
  static List<String> roles(Cluster cluster) {
    Names names = Names.of(cluster.scenario());
    return Stream.concat(
            cluster.members().stream().map(member -> member.role()),
            cluster.deployments().stream()
                .map(each -> each.system().name())
                .filter(role -> Placed.hasServers(role, names)))
        .distinct()
        .toList();
  }

  @Override
  public void begin(long atNanos) {
    fromSecond = atNanos / SimTime.SECOND;
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    boolean served = OperationMeters.isServed(invocation, completion);
    long latencyNanos = completion.atNanos() - invocation.invokedNanos();
    TargetCounts target = target(targetOf.applyAsInt(invocation.node()));
    SecondCounts counts = OperationMeters.isWrite(invocation) ? target.writes() : target.reads();
    boolean isInTime = served && latencyNanos <= LATENCY_LIMIT_NANOS;
    long first = Math.max(0, invocation.invokedNanos() / SimTime.SECOND - fromSecond);
    long last = completion.atNanos() / SimTime.SECOND - fromSecond;
    for (long second = first; second <= last; second++) {
      counts.add(Math.toIntExact(second), 1, served ? 1 : 0, isInTime ? 1 : 0);
    }
  }

  /** Seconds in which some target served no operation. */
  double failedSeconds() {
    return seconds().failed().cardinality();
  }

  /** Seconds in which no target failed, but one was below the healthy success ratio. */
  double degradedSeconds() {
    OutageSeconds seconds = seconds();
    return seconds.affected().cardinality() - seconds.failed().cardinality();
  }

  /** Groups failed and degraded seconds that are less than {@link #RECOVERY_SECONDS} apart. */
  List<Outage> outages() {
    List<Outage> outages = new ArrayList<>();
    int first = -1;
    int last = -1;
    for (int second : seconds().affected().stream().toArray()) {
      if (first >= 0 && second - last > RECOVERY_SECONDS) {
        outages.add(outage(first, last));
        first = second;
      }
      first = first < 0 ? second : first;
      last = second;
    }
    if (first >= 0) {
      outages.add(outage(first, last));
    }
    return outages;
  }

  private Outage outage(int first, int last) {
    return new Outage(
        (fromSecond + first) * SimTime.SECOND, (fromSecond + last + 1) * SimTime.SECOND);
  }

  /**
   * The outage that no healthy second has followed, unless it is so short that it may be chance.
   */
  Optional<Outage> ongoingOutage() {
    long lastActiveNanos = (fromSecond + seconds().active().length()) * SimTime.SECOND;
    return outages().stream()
        .filter(each -> each.toNanos() >= lastActiveNanos)
        .filter(each -> each.nanos() > RECOVERY_SECONDS * SimTime.SECOND)
        .findFirst();
  }

  /** Seconds in which some target had clients. */
  double activeSeconds() {
    return seconds().active().cardinality();
  }

  private OutageSeconds seconds() {
    OutageSeconds all = new OutageSeconds(new BitSet(), new BitSet(), new BitSet());
    for (TargetCounts each : targets) {
      all.add(
          isEstimated
              ? OutageSeconds.estimated(each.reads(), each.writes())
              : OutageSeconds.observed(each.reads(), each.writes()));
    }
    return all;
  }

  @Override
  public double value(long atNanos) {
    return value.applyAsDouble(this);
  }

  private TargetCounts target(int number) {
    while (targets.size() <= number) {
      targets.add(new TargetCounts(new SecondCounts(), new SecondCounts()));
    }
    return targets.get(number);
  }

  private record TargetCounts(SecondCounts reads, SecondCounts writes) {}

  @Override
  public long estimatedBytes() {
    return targets.stream()
        .mapToLong(each -> each.reads().estimatedBytes() + each.writes().estimatedBytes())
        .sum();
  }
}
