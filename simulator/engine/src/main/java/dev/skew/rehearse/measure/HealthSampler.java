package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.meter.LieWatch;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Samples cluster health each second from the first fault on: leadership, replica divergence,
 * client success and clock skew.
 */
public final class HealthSampler implements Onlooker {

  /** The minimum fraction of operations that a healthy service completes in time. */
  public static final double HEALTHY_RATIO = DegradationMeter.HEALTHY_RATIO;

  /** The offset at which a clock counts as skewed, equal to the dashboard's warning threshold. */
  public static final long SKEWED_NANOS = 100 * SimTime.SECOND / 1000;

  private final Cluster cluster;
  private final List<IntSupplier> divergence;
  private final ResponseLog responses;

  /** The samples that differ from the previous one. */
  private final List<Sample> changes = new ArrayList<>();

  private long changeBytes;
  private long nextNanos = SimTime.SECOND;
  private boolean hadFault;

  /**
   * The cluster's health at one time.
   *
   * @param hasLeader whether all live members of the consensus group follow one leader
   * @param divergent the keys and replicas that differ persistently
   * @param versions the number of versions that live stores run
   * @param wronglyQuarantined the quarantined nodes that are not Byzantine
   * @param excluded the names of nodes that are quarantined or down
   * @param skewed the names of nodes whose clock is off by {@link #SKEWED_NANOS} or more
   */
  public record Sample(
      long atNanos,
      boolean hasLeader,
      int divergent,
      int versions,
      int wronglyQuarantined,
      Set<String> excluded,
      Set<String> skewed) {

    public Sample {
      excluded = Set.copyOf(excluded);
      skewed = Set.copyOf(skewed);
    }

    private Sample at(long nanos) {
      return new Sample(
          nanos, hasLeader, divergent, versions, wronglyQuarantined, excluded, skewed);
    }
  }

  private HealthSampler(Cluster cluster) {
    this.cluster = cluster;
    this.divergence =
        cluster.deployments().stream().map(each -> each.health().watchDivergence()).toList();
    this.responses = ResponseLog.of(cluster);
  }

  /** Starts sampling; call it from {@link RunListener#onlookers}. */
  public static HealthSampler of(Cluster cluster) {
    HealthSampler sampler = new HealthSampler(cluster);

    cluster
        .trace()
        .listen((atNanos, event) -> sampler.hadFault = true, List.of(FaultEvent.Injected.class));
    return sampler;
  }

  /** One sample per second from the first fault on, in time order. */
  public List<Sample> samples() {
    List<Sample> known = List.copyOf(changes);
    long[] times = known.stream().mapToLong(Sample::atNanos).toArray();
    int size = known.isEmpty() ? 0 : (int) ((nextNanos - times[0]) / SimTime.SECOND);
    return new AbstractList<>() {
      @Override
      public Sample get(int index) {
        long nanos = times[0] + Objects.checkIndex(index, size) * SimTime.SECOND;
        int found = Arrays.binarySearch(times, nanos);
        return known.get(found < 0 ? -found - 2 : found).at(nanos);
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  /**
   * The lowest success ratio of any role, for operations started in a time range; 1 without any.
   */
  public double successRatio(long fromNanos, long toNanos) {
    return responses.successRatio(fromNanos, toNanos);
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    nextNanos = atNanos + SimTime.SECOND;
    if (!hadFault) {
      return;
    }
    LieWatch lies = cluster.lies();
    addIfChanged(
        new Sample(
            atNanos,
            cluster.allSystems(HealthCheck::hasLeader),
            divergence.stream().mapToInt(IntSupplier::getAsInt).sum(),
            cluster.deployments().stream()
                .mapToInt(each -> each.health().versions())
                .max()
                .orElse(1),
            lies.wronglyQuarantined(),
            names(host -> lies.isQuarantined(host.id()) || !host.handle().isUp()),
            names(
                host ->
                    Math.abs(cluster.clocks().of(host.id()).offsetNanos(atNanos))
                        >= SKEWED_NANOS)));
  }

  private void addIfChanged(Sample sample) {
    if (changes.isEmpty() || !changes.get(changes.size() - 1).at(sample.atNanos()).equals(sample)) {
      changes.add(sample);
      changeBytes += 100 + 8L * (sample.excluded().size() + sample.skewed().size());
    }
  }

  private Set<String> names(Predicate<Cluster.Host> filter) {
    Set<String> names = new HashSet<>();
    for (Cluster.Host host : cluster.hosts()) {
      if (filter.test(host)) {
        names.add(host.id().name());
      }
    }
    return names;
  }

  @Override
  public long estimatedBytes() {
    return changeBytes + responses.estimatedBytes();
  }
}
