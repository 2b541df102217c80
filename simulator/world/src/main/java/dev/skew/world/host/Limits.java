package dev.skew.world.host;

import dev.skew.kernel.SimTime;
import dev.skew.world.host.HostEvent.Resource;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.WalDisk;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Grows the leaks of a host, and applies the consequences of scarce resources to its server. */
final class Limits {

  /** How often a host without faults compares its server's usage with the limits. */
  private static final long CHECK_NANOS = 10 * SimTime.SECOND;

  /** The scheduler's minimum time slice. */
  private static final long SLICE_NANOS = 750_000;

  /** The page faults of one wake-up, if none of the working set is cached. */
  private static final long THRASHING_NANOS = 50 * SimTime.MILLISECOND;

  private final OperatingSystem host;
  private final HostSetup setup;
  private Set<Resource> exhausted = Set.of();
  private NodeActor.Pressure pressure = NodeActor.Pressure.NONE;
  private double shortage;
  private int serverIncarnation;

  Limits(OperatingSystem host, HostSetup setup) {
    this.host = host;
    this.setup = setup;
  }

  double shortage() {
    return shortage;
  }

  /** Whether {@link #enforce} has anything to do at this second. */
  boolean isDue(long nowNanos) {
    if (host.hasFaults() || !exhausted.isEmpty() || shortage > 0) {
      return true;
    }
    if (nowNanos % CHECK_NANOS == 0 && !findFilledByOperator().isEmpty()) {
      return true;
    }
    boolean hasTenants = host.tenants().residentBytes() > 0;
    return (nowNanos % CHECK_NANOS == 0 || (hasTenants && host.memory().isExhausted()))
        && applies()
        && (host.memory().shortage() > 0 || !findExhausted().isEmpty());
  }

  void enforce() {
    if (setup.handle().isPowered()) {
      host.neighbors().forEach(this::grow);
    }
    applyServerLeaks();
    if (applies() && setup.handle().isPowered() && host.memory().isExhausted()) {
      killLargest();
    }
    shortage = applies() ? host.memory().shortage() : 0;
    Set<Resource> current = applies() ? findExhausted() : findFilledByOperator();
    for (Resource resource : current) {
      if (!exhausted.contains(resource)) {
        setup.trace().record(new HostEvent.Exhausted(setup.id(), resource));
      }
    }
    exhausted = current;
    WalDisk<?> disk = setup.software().disk();
    disk.setFilesystemFull(
        current.contains(Resource.DISK_SPACE) || current.contains(Resource.INODES));
    disk.setQueueing(
        host.sum(Neighbor::ioDepth) * OperatingSystem.READ_BYTES * WalDisk.NANOS_PER_BYTE);
    applyPressure();
  }

  private boolean applies() {
    return setup.spec().enforceLimits() || host.hasFaults();
  }

  private void grow(Neighbor neighbor) {
    long nowNanos = setup.queue().nowNanos();
    if (neighbor.isInServer()
        && (serverIncarnation != setup.handle().life() || !setup.handle().isUp())) {
      neighbor.grow(nowNanos, 0);
      neighbor.restart(0, /* isAutomatic= */ false);
      return;
    }
    long before = neighbor.diskBytes();
    neighbor.grow(nowNanos, available(neighbor));
    host.onWritten(neighbor.diskBytes() - before);
  }

  /** How much more of its resource a leak can get. */
  private long available(Neighbor neighbor) {
    HostFault fault = neighbor.fault();
    if (fault instanceof HostFault.MemoryLeak) {
      return host.memory().availableBytes();
    }
    if (fault instanceof HostFault.DescriptorLeak) {
      long free = host.spec().maxFiles() - host.openFiles();
      return neighbor.isInServer() ? Math.min(free, freeServerFiles()) : free;
    }
    if (fault instanceof HostFault.LogGrowth) {
      return host.storage().root().availableBytes();
    }
    return fault instanceof HostFault.InodeLeak ? host.storage().root().freeInodes() : 0;
  }

  private void applyServerLeaks() {
    serverIncarnation = setup.handle().life();
    setup
        .handle()
        .unit()
        .setLeaks(
            host.sum(each -> each.isInServer() ? each.residentBytes() : 0),
            (int) host.sum(each -> each.isInServer() ? each.descriptors() : 0));
  }

  private void killLargest() {
    long serverBytes = setup.handle().usage().residentBytes();
    Neighbor largest =
        host.neighbors().stream()
            .filter(each -> each.isProcess() && each.residentBytes() > serverBytes)
            .max(Comparator.comparingLong(Neighbor::residentBytes))
            .orElse(null);
    if (host.tenants().killLargest(largest == null ? 0 : largest.residentBytes())) {
      host.onOomKill(null);
      return;
    }
    if (largest != null) {
      setup
          .trace()
          .record(
              new HostEvent.OomKilled(
                  setup.id(), largest.name(), largest.pid(), largest.residentBytes()));
    } else {
      setup
          .trace()
          .record(new HostEvent.OomKilled(setup.id(), setup.unit(), host.serverPid(), serverBytes));
      setup.machine().accept(new NodeActor.OomKill());
    }
    host.onOomKill(largest);
  }

  /** The files that an operator has placed fill a disk even if limits are not enforced. */
  private Set<Resource> findFilledByOperator() {
    return host.storage().hasPlacedFiles() ? findFull() : Set.of();
  }

  private Set<Resource> findFull() {
    Set<Resource> found = EnumSet.noneOf(Resource.class);
    Filesystem data = host.storage().data();
    // A disk that a fault has filled rejects writes by itself, and only until that fault ends.
    if (data.availableBytes() == 0 && !setup.software().disk().isFull()) {
      found.add(Resource.DISK_SPACE);
    }
    if (data.freeInodes() == 0) {
      found.add(Resource.INODES);
    }
    return found;
  }

  private Set<Resource> findExhausted() {
    Set<Resource> found = findFull();
    if (host.openFiles() >= host.spec().maxFiles()) {
      found.add(Resource.SYSTEM_FILES);
    }
    if (freeServerFiles() <= 0) {
      found.add(Resource.SERVER_FILES);
    }
    if (host.trackedConnections() >= host.spec().maxConnections()) {
      found.add(Resource.CONNTRACK);
    }
    return found;
  }

  private long freeServerFiles() {
    return (long) setup.spec().maxServerFiles() - setup.handle().usage().descriptors();
  }

  private void applyPressure() {
    double perCore = (host.runnableThreads() + 1.0) / host.spec().cores();
    NodeActor.Pressure current =
        new NodeActor.Pressure(
            Math.max(1, perCore),
            Math.round(Math.max(0, perCore - 1) * SLICE_NANOS + shortage * THRASHING_NANOS),
            Collections.disjoint(
                exhausted,
                List.of(Resource.SYSTEM_FILES, Resource.SERVER_FILES, Resource.CONNTRACK)));
    if (!current.equals(pressure)) {
      pressure = current;
      setup.machine().accept(current);
    }
  }
}
