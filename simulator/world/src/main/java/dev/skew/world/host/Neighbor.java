package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.DiskUsage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A process beside the server, or a leak inside it, and the resources that it holds. */
public final class Neighbor {

  /** The connections of a flood that are open at any time, per connection a second. */
  private static final double CONNECTION_SECONDS = 0.001;

  private final Agent agent;
  private final boolean isResident;
  private @Nullable HostFault fault;
  private Runnable onResolved = () -> {};
  private int pid;
  private boolean isRunning = true;
  private boolean isUnlinked;
  private boolean isDecoy = true;

  /** What its fault has accumulated. */
  private double amount;

  /** The part of its log or spool that no fault has caused. */
  private long usualSize;

  /** Where its log or spool is. A process keeps writing to a file that has been renamed. */
  private String path;

  private int restarts;
  private long writtenNanos;
  private long grownNanos;
  private long startedNanos;
  private long faultNanos;

  /**
   * Creates a healthy process.
   *
   * @param isResident whether it is installed on the host, and so outlasts any fault
   */
  Neighbor(Agent agent, boolean isResident, int pid, long nowNanos) {
    this.agent = agent;
    this.isResident = isResident;
    this.pid = pid;
    this.usualSize = agent.size();
    this.path = agent.path();
    this.writtenNanos = nowNanos;
    this.grownNanos = nowNanos;
    this.startedNanos = nowNanos;
  }

  /** Returns null while it is healthy. */
  public @Nullable HostFault fault() {
    return fault;
  }

  public Agent agent() {
    return agent;
  }

  public String name() {
    return agent.name();
  }

  public int pid() {
    return pid;
  }

  /** Whether it has never had a fault. */
  public boolean isDecoy() {
    return isDecoy;
  }

  boolean isResident() {
    return isResident;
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

  public int connections() {
    return isProcess()
        ? agent.connections() + (int) Math.ceil(connectionsPerSecond() * CONNECTION_SECONDS)
        : 0;
  }

  /** The connections that stay open. The others are tracked as closed ones. */
  int lastingConnections() {
    return isProcess() ? agent.connections() : 0;
  }

  public long residentBytes() {
    return (isProcess() ? agent.residentBytes() : 0) + amountOf(HostFault.MemoryLeak.class);
  }

  public int descriptors() {
    return (isProcess() ? agent.files() : 0)
        + lastingConnections()
        + (int) amountOf(HostFault.DescriptorLeak.class);
  }

  /** The virtual time since which the current process has had its fault. */
  public long busyNanos() {
    return Math.max(startedNanos, faultNanos);
  }

  /** When the current process started, in virtual time. */
  public long startedNanos() {
    return startedNanos;
  }

  /** The size of its log, even if that was deleted. */
  public long diskBytes() {
    return hasLog() ? usualSize + amountOf(HostFault.LogGrowth.class) : 0;
  }

  long inodes() {
    return hasLog() ? 0 : usualSize + amountOf(HostFault.InodeLeak.class);
  }

  public boolean hasLog() {
    return agent.output() == Agent.Output.LOG;
  }

  /** Its log or spool, unless that was deleted. */
  public Optional<DiskUsage> file() {
    return agent.output() == Agent.Output.NONE || isUnlinked
        ? Optional.empty()
        : Optional.of(new DiskUsage(path, diskBytes(), hasLog() ? 1 : inodes()));
  }

  public boolean owns(String other) {
    return path.equals(other) && file().isPresent();
  }

  /** The path of its log or spool, or the last one if that was deleted. */
  public String path() {
    return path;
  }

  /** A healthy process writes all the time, and a faulty one while its file can grow. */
  Optional<HostFile> file(long nowNanos) {
    HostFile.Kind kind = hasLog() ? HostFile.Kind.LOG : HostFile.Kind.SPOOL;
    long nanos = isRunning && !fillsFile() ? nowNanos : writtenNanos;
    return file().map(usage -> new HostFile(usage, kind, agent.path(), nanos));
  }

  /** Whether a fault can take it over. */
  boolean suits(HostFault other) {
    Agent.Output filled = Agent.Output.filledBy(other);
    return fault == null
        && isRunning
        && (filled == Agent.Output.NONE || (filled == agent.output() && !isUnlinked));
  }

  void begin(HostFault given, long nowNanos, Runnable whenResolved) {
    fault = given;
    onResolved = whenResolved;
    isDecoy = false;
    grownNanos = nowNanos;
    faultNanos = nowNanos;
    writtenNanos = nowNanos;
  }

  /** Ends its fault, and frees what that has accumulated. */
  void recover() {
    fault = null;
    amount = 0;
  }

  /** Accumulates up to now, but takes no more than is available. */
  void grow(long nowNanos, long available) {
    check(nowNanos >= grownNanos, "a leak grew at %d ns, then at %d ns", grownNanos, nowNanos);
    if (isRunning && fault instanceof HostFault.Growth growth) {
      double before = amount;
      double wanted = growth.perSecond() * (double) (nowNanos - grownNanos) / SimTime.SECOND;
      amount += Math.min(wanted, (double) Math.max(0, available));
      amount = growth.limit() > 0 ? Math.min(amount, (double) growth.limit()) : amount;
      writtenNanos = amount > before ? nowNanos : writtenNanos;
    }
    grownNanos = nowNanos;
  }

  /** A new process takes over. It keeps only the files that can still be opened. */
  void restart(int newPid, boolean isAutomatic) {
    pid = newPid;
    startedNanos = grownNanos;
    restarts = isAutomatic ? restarts + 1 : 0;
    dropVolatile();
    path = isUnlinked ? agent.path() : path;
    isUnlinked = false;
  }

  void stop(long nowNanos) {
    writtenNanos = fillsFile() ? writtenNanos : nowNanos;
    isRunning = false;
    dropVolatile();
  }

  /** Deleting a file frees no space while a process has it open. */
  void deleteFile() {
    isUnlinked = hasLog() || (isResident && !isRunning);
    if (!isUnlinked || !isRunning) {
      truncateFile();
      path = agent.path();
    }
  }

  void renameFile(String target) {
    path = target;
  }

  /** Gives up a renamed file, because its next process opens the usual path. */
  Optional<HostFile> leaveRenamedFile(long nowNanos) {
    Optional<HostFile> left =
        file(nowNanos).filter(file -> isRunning && !path.equals(agent.path()));
    if (left.isPresent()) {
      truncateFile();
      path = agent.path();
    }
    return left;
  }

  /** Appends to a file that it finds at its path. */
  void adopt(DiskUsage file) {
    usualSize += hasLog() ? file.bytes() : file.files();
  }

  void truncateFile() {
    usualSize = 0;
    if (fillsFile()) {
      amount = 0;
    }
  }

  /** Ends the fault if neither the process nor its files remain, and returns whether it did. */
  boolean resolveIfGone() {
    boolean isGone = fault != null && !isRunning && amount < 1;
    if (isGone) {
      recover();
      onResolved.run();
    }
    return isGone;
  }

  private boolean fillsFile() {
    return fault != null && Agent.Output.filledBy(fault) != Agent.Output.NONE;
  }

  private void dropVolatile() {
    if (isUnlinked) {
      truncateFile();
    }
    if (!fillsFile()) {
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
