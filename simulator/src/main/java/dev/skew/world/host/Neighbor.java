package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.DiskUsage;
import java.util.Optional;

/** The process of a {@link HostFault} on one host, and the resources that it holds. */
public final class Neighbor {

  /** Resident memory and descriptors of a small program. */
  private static final long BASE_BYTES = 16L << 20;

  private static final int BASE_DESCRIPTORS = 4;

  private final HostFault fault;
  private final Runnable onResolved;
  private int pid;
  private boolean isRunning = true;
  private boolean isUnlinked;
  private double amount;
  private int restarts;
  private long grownNanos;
  private long startedNanos;

  Neighbor(HostFault fault, int pid, long nowNanos, Runnable onResolved) {
    this.fault = fault;
    this.pid = pid;
    this.grownNanos = nowNanos;
    this.startedNanos = nowNanos;
    this.onResolved = onResolved;
  }

  public HostFault fault() {
    return fault;
  }

  public String name() {
    return fault.process();
  }

  public int pid() {
    return pid;
  }

  /** Whether it is a leak inside the server, not a process of its own. */
  public boolean isInServer() {
    return name().equals(HostFault.SERVER);
  }

  /** Whether it is a running process of its own. */
  public boolean isProcess() {
    return isRunning && !isInServer();
  }

  /** Restarts by its unit after the OOM killer ended it. */
  public int restarts() {
    return restarts;
  }

  public int threads() {
    return isRunning && fault instanceof HostFault.CpuHog hog ? hog.threads() : 0;
  }

  public int ioDepth() {
    return isRunning && fault instanceof HostFault.IoHog hog ? hog.depth() : 0;
  }

  double connectionsPerSecond() {
    return isRunning && fault instanceof HostFault.ConnectionFlood flood ? flood.perSecond() : 0;
  }

  public long residentBytes() {
    return (isProcess() ? BASE_BYTES : 0) + amountOf(HostFault.MemoryLeak.class);
  }

  public int descriptors() {
    return (isProcess() ? BASE_DESCRIPTORS : 0) + (int) amountOf(HostFault.DescriptorLeak.class);
  }

  /** When the current process started, in virtual time. */
  public long startedNanos() {
    return startedNanos;
  }

  /** The size of its log, even if that was deleted. */
  public long diskBytes() {
    return amountOf(HostFault.LogGrowth.class);
  }

  long inodes() {
    return amountOf(HostFault.InodeLeak.class);
  }

  /** The file or directory that it fills, unless that was deleted. */
  public Optional<DiskUsage> file() {
    if (fault instanceof HostFault.LogGrowth && !isUnlinked) {
      return Optional.of(new DiskUsage("/var/log/" + name() + ".log", diskBytes(), 1));
    }
    return fault instanceof HostFault.InodeLeak
        ? Optional.of(new DiskUsage("/var/spool/" + name(), 0, inodes()))
        : Optional.empty();
  }

  public boolean owns(String path) {
    return file().filter(file -> file.path().equals(path)).isPresent();
  }

  /** Accumulates up to now, but takes no more than is available. */
  void grow(long nowNanos, long available) {
    check(nowNanos >= grownNanos, "a leak grew at %d ns, then at %d ns", grownNanos, nowNanos);
    if (isRunning && fault instanceof HostFault.Growth growth) {
      double wanted = growth.perSecond() * (double) (nowNanos - grownNanos) / SimTime.SECOND;
      amount += Math.min(wanted, (double) Math.max(0, available));
      amount = growth.limit() > 0 ? Math.min(amount, (double) growth.limit()) : amount;
    }
    grownNanos = nowNanos;
  }

  /** A new process takes over. It keeps only the files that can still be opened. */
  void restart(int newPid, boolean isAutomatic) {
    pid = newPid;
    startedNanos = grownNanos;
    restarts = isAutomatic ? restarts + 1 : 0;
    dropVolatile();
    isUnlinked = false;
  }

  void stop() {
    isRunning = false;
    dropVolatile();
  }

  /** Deleting a file frees no space while a process has it open. */
  void deleteFile() {
    isUnlinked = fault instanceof HostFault.LogGrowth;
    if (!isUnlinked || !isRunning) {
      amount = 0;
    }
  }

  void truncateFile() {
    amount = 0;
  }

  /** Ends the fault if neither the process nor its files remain, and returns whether it did. */
  boolean resolveIfGone() {
    boolean isGone = !isRunning && amount < 1;
    if (isGone) {
      onResolved.run();
    }
    return isGone;
  }

  private void dropVolatile() {
    if (file().isEmpty()) {
      amount = 0;
    }
    long bytes = amountOf(HostFault.MemoryLeak.class);
    long files = amountOf(HostFault.DescriptorLeak.class);
    check(bytes == 0 && files == 0, "an ended process holds %d bytes and %d files", bytes, files);
  }

  private long amountOf(Class<? extends HostFault> kind) {
    return kind.isInstance(fault) ? (long) amount : 0;
  }
}
