package dev.skew.rehearse.cluster;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Distribution;
import dev.skew.rehearse.scenario.NodeSettings;
import dev.skew.rehearse.scenario.NodeSettings.SharedHost;
import dev.skew.world.network.Latency;
import dev.skew.world.node.DiskDevice;
import dev.skew.world.node.DiskProfile;
import dev.skew.world.node.HostProcessors;
import dev.skew.world.node.ServiceProfile;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the CPUs and disks of one run from the {@code nodes} section of its scenario. */
public final class MachineProfiles {

  private final NodeSettings settings;
  private final Seed seed;

  /** Machines share the sample table of a distribution that they inherit. Never iterated. */
  private final IdentityHashMap<Distribution, Latency> latencies = new IdentityHashMap<>();

  private @Nullable HostProcessors sharedCpus;
  private @Nullable DiskDevice sharedDisk;
  private @Nullable Latency gateway;

  public MachineProfiles(NodeSettings settings, Seed seed) {
    this.settings = settings;
    this.seed = seed;
    settings.sharedHost().ifPresent(this::initSharedHost);
  }

  private void initSharedHost(SharedHost host) {
    double slowdownFactor = slowdownFactor(host);
    HostProcessors.Habits cpuProfile =
        new HostProcessors.Habits(
            host.cores(),
            new HostProcessors.Sleep(host.coldFactor(), host.coldAfter().toNanos()),
            new HostProcessors.Stalls(host.stallInterval().toNanos(), latency(host.stall())),
            new HostProcessors.Contention(host.contention(), host.contentionWait().toNanos()));
    sharedCpus = new HostProcessors(cpuProfile, seed.fork("host", "processors").random());
    sharedCpus.occupy(host.occupancy());
    sharedCpus.slowDown(slowdownFactor);
    sharedDisk = new DiskDevice();
    sharedDisk.slowDown(slowdownFactor);
    gateway = latencyOrNull(host.gateway());
  }

  /** A lognormal factor for the whole run, by the Box-Muller transform. */
  private double slowdownFactor(SharedHost host) {
    var random = seed.fork("host", "speed").random();
    double radius = StrictMath.sqrt(-2 * StrictMath.log(1 - random.nextDouble()));
    double normal = radius * StrictMath.cos(2 * StrictMath.PI * random.nextDouble());
    return StrictMath.exp(host.speedVariation() * normal);
  }

  /**
   * The service profile of a node.
   *
   * @param index the node's index among the nodes of its role, from 0
   * @param count the number of those nodes
   */
  public ServiceProfile service(NodeId node, int index, int count) {
    NodeSettings.Machine machine = settings.of(node.name());
    Latency boot = latency(machine.boot());
    Latency firstBoot = boot;
    if (settings.profile().startsInOrder()) {
      double offset = seed.fork("first-boot", node.name()).random().nextDouble();
      firstBoot = Latency.constant(Duration.ofNanos(boot.sampleNanos((index + offset) / count)));
    }
    return new ServiceProfile(
        latency(machine.service()),
        machine.queueBound(),
        boot,
        firstBoot,
        latencyOrNull(machine.wakeUp()),
        sharedCpus,
        gateway);
  }

  public DiskProfile disk(NodeId node) {
    NodeSettings.Disk disk = settings.of(node.name()).disk();
    return disk(node, latency(disk.append()), latency(disk.fsync()));
  }

  /** The node's disk with other latencies. */
  public DiskProfile disk(NodeId node, Latency append, Latency fsync) {
    long capacity = settings.of(node.name()).disk().capacityBytes();
    return new DiskProfile(
        append,
        fsync,
        capacity == 0 ? Long.MAX_VALUE : capacity,
        sharedDisk == null ? new DiskDevice() : sharedDisk);
  }

  private @Nullable Latency latencyOrNull(Distribution distribution) {
    return distribution.equals(new Distribution.Constant(Duration.ZERO))
        ? null
        : latency(distribution);
  }

  private Latency latency(Distribution distribution) {
    return latencies.computeIfAbsent(distribution, LinkProfiles::latency);
  }
}
