package dev.skew.world.host;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import dev.skew.world.application.Processor;
import dev.skew.world.node.DiskCounters;
import dev.skew.world.node.DiskMeter;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.WalDisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The resources of one host, and the processes that use them. Reading it changes nothing.
 *
 * <p>A healthy host schedules no events: {@link #onSecond} only updates counters.
 */
public final class OperatingSystem {

  /** The open files of the system's own daemons. */
  private static final int SYSTEM_FILES = 1024;

  /** The number of IDs that the server's processes use in turn. */
  private static final int SERVER_PIDS = 20_200;

  /** An agent that holds this many descriptors or connections has a warning of its own. */
  private static final int STRAINING = 10_000;

  /** Each request of a sequential reader. */
  static final long READ_BYTES = 1L << 20;

  /** A major fault reads ahead. */
  private static final long FAULT_BYTES = 32L << 10;

  private final HostSetup setup;
  private final List<Neighbor> neighbors = new ArrayList<>(0);
  private final Storage storage;
  private final NetworkInterface network;
  private final Limits limits;
  private final Firewall firewall;
  private final Qdisc qdisc = new Qdisc();
  private final UnitFiles unitFiles = new UnitFiles();
  private HostSpec spec;
  private Tenants tenants = Tenants.NONE;
  private Activity activity;
  private @Nullable ServerWork work;
  private DiskCounters diskOffset = DiskCounters.ZERO;
  private long countedCpuNanos;
  private long countedIoNanos;

  /** The disk time of log writes that is not yet counted as busy. */
  private long logWriteNanos;

  private final RandomSource random;

  /** The memory of the system's daemons, apart from the agents. */
  private long systemBytes = Memory.SYSTEM_BYTES;

  private int nextPid;
  private int oomKills;

  public OperatingSystem(HostSetup setup) {
    this.setup = setup;
    this.spec = setup.spec();
    this.storage = new Storage(setup, neighbors);
    this.random = setup.inventory().seed().fork("culprits", "").random();
    this.nextPid = setup.inventory().firstPid();
    for (Agent agent : setup.inventory().agents()) {
      neighbors.add(new Neighbor(agent, /* isResident= */ true, nextPid, nowNanos()));
      nextPid += 1 + random.nextInt(150);
      systemBytes -= agent.residentBytes();
    }
    this.network =
        new NetworkInterface(
            () ->
                NetworkCounters.of(
                    setup.network(), setup.id(), setup.nodes(), setup.handle().overloadDrops()));
    this.activity = new Activity(setup.spec().cores());
    this.limits = new Limits(this, setup);
    this.firewall = new Firewall(setup);
    setup.handle().onPowerOn(this::onBoot);
    setup.handle().setProcessor(this::processor);
  }

  /** Its resources, with the kernel's current limits. */
  public HostSpec spec() {
    return spec;
  }

  /** Replaces the configured limits until the next boot. */
  public void setKernelLimits(int maxFiles, int maxConnections) {
    spec =
        new HostSpec(
            spec.cores(),
            spec.memoryBytes(),
            spec.diskBytes(),
            spec.dataDiskBytes(),
            maxFiles,
            spec.maxServerFiles(),
            maxConnections,
            spec.enforceLimits(),
            spec.restart(),
            spec.maxProcessCpus());
    limits.enforce();
  }

  /** Changes the number of its CPUs, also for later boots. */
  public void resize(int cores) {
    spec = spec.withCores(cores);
    activity.resize(cores);
    if (work != null) {
      work.resize(cores);
    }
    limits.enforce();
  }

  public boolean runsContainers() {
    return !tenants.equals(Tenants.NONE);
  }

  /** Whether an operator has enlarged the tracking table enough for all floods. */
  public boolean absorbsFloods() {
    long needed =
        server().usage().connections()
            + sum(Neighbor::lastingConnections)
            + NetworkInterface.TRACKED_SECONDS
                * sum(each -> Math.round(each.connectionsPerSecond()));
    return spec.maxConnections() > Math.max(setup.spec().maxConnections(), needed);
  }

  public UnitFiles unitFiles() {
    return unitFiles;
  }

  /** The name of the server's unit and process. */
  public String unit() {
    return setup.unit();
  }

  public NodeHandle server() {
    return setup.handle();
  }

  public int serverPid() {
    return setup.inventory().serverPid() + server().life() % SERVER_PIDS;
  }

  public List<Neighbor> neighbors() {
    return Collections.unmodifiableList(neighbors);
  }

  /** Counts the containers of the host in its memory and CPU time. */
  public void setTenants(Tenants containers) {
    tenants = containers;
  }

  Tenants tenants() {
    return tenants;
  }

  /** The CPUs on which the threads of the server work. */
  public Processor processor() {
    if (work == null) {
      work = new ServerWork(server(), spec.cores(), nowNanos());
    }
    return work;
  }

  /** The CPUs that the neighbors leave to the server or the containers. */
  public double sharedCores() {
    double cores = spec.cores();
    double others = (double) sum(Neighbor::threads);
    return Math.max(cores - runnableThreads(), cores * cores / (cores + others));
  }

  /** The mean number of the neighbors' threads that use a CPU or wait for one. */
  double runnableThreads() {
    double total = 0;
    for (int i = 0; i < neighbors.size(); i++) {
      total += spec.runnable(neighbors.get(i).threads());
    }
    return total;
  }

  public Storage storage() {
    return storage;
  }

  public NetworkInterface network() {
    return network;
  }

  public Firewall firewall() {
    return firewall;
  }

  public Qdisc qdisc() {
    return qdisc;
  }

  public Activity activity() {
    return activity;
  }

  public int oomKills() {
    return oomKills;
  }

  public Memory memory() {
    long anonymous =
        systemBytes
            + server().usage().residentBytes()
            + tenants.residentBytes()
            + sum(each -> each.isInServer() ? 0 : each.residentBytes());
    return new Memory(
        spec().memoryBytes(),
        anonymous,
        storage.dataBytes() + sum(Neighbor::diskBytes),
        storage.root().usedInodes());
  }

  /** The open files of all processes. */
  public long openFiles() {
    return SYSTEM_FILES
        + server().usage().descriptors()
        + sum(each -> each.isInServer() ? 0 : each.descriptors());
  }

  public long trackedConnections() {
    return Math.min(
        spec().maxConnections(),
        server().usage().connections()
            + sum(Neighbor::lastingConnections)
            + network.closedConnections());
  }

  public DiskCounters disk() {
    return diskMeter().counters(nowNanos()).plus(diskOffset);
  }

  /**
   * The disk counters for intervals of about a second. Other processes are counted once a second,
   * so while any exist, the server's busy time is too.
   */
  public DiskCounters alignedDisk() {
    long aheadNanos = hasFaults() ? diskMeter().busyNanos(nowNanos()) - countedIoNanos : 0;
    return disk().minus(new DiskCounters(0, 0, 0, 0, 0, 0, aheadNanos, 0));
  }

  /** How long the server has been waiting for a stalled disk; 0 if it is not. */
  public long serverBlockedNanos() {
    return setup.software().disk().blockedNanos();
  }

  public long diskRequestsInFlight() {
    return diskMeter().inFlight() + sum(Neighbor::ioDepth);
  }

  /**
   * Starts the process of a fault.
   *
   * @param onResolved runs when an operator has removed the process and its files
   */
  public Neighbor start(HostFault fault, Runnable onResolved) {
    Neighbor neighbor = new Neighbor(Agent.startedBy(fault), false, nextPid++, nowNanos());
    neighbors.add(neighbor);
    storage.open(neighbor);
    reportUnit(neighbor, /* isStarted= */ true);
    return begin(neighbor, fault, onResolved);
  }

  /** Lets a fault take over one of the host's agents, or starts its process if none suits it. */
  public Neighbor takeOver(HostFault fault, Runnable onResolved) {
    Neighbor agent = culprit(fault);
    return agent == null ? start(fault, onResolved) : begin(agent, fault, onResolved);
  }

  private Neighbor begin(Neighbor neighbor, HostFault fault, Runnable onResolved) {
    neighbor.begin(fault, nowNanos(), onResolved);
    limits.enforce();
    return neighbor;
  }

  /** An agent that already strains the resource is preferred, so that there is only one suspect. */
  private @Nullable Neighbor culprit(HostFault fault) {
    List<Neighbor> suited = neighbors.stream().filter(each -> each.suits(fault)).toList();
    for (Neighbor each : suited) {
      if ((fault instanceof HostFault.DescriptorLeak && each.descriptors() > STRAINING)
          || (fault instanceof HostFault.ConnectionFlood && each.connections() > STRAINING)) {
        return each;
      }
    }
    return suited.isEmpty() ? null : suited.get(random.nextInt(suited.size()));
  }

  /** Removes what a fault has left when it ends. An agent of the host keeps running. */
  public void remove(Neighbor neighbor) {
    if (neighbor.isResident()) {
      neighbor.recover();
      limits.enforce();
    } else if (neighbors.remove(neighbor)) {
      reportUnit(neighbor, /* isStarted= */ false);
      limits.enforce();
    }
  }

  /** Stops a process. Its files remain. */
  public void stop(Neighbor neighbor) {
    unitFiles.keep(neighbor.name());
    reportUnit(neighbor, /* isStarted= */ false);
    change(neighbor, "stopped " + neighbor.name(), each -> each.stop(nowNanos()));
  }

  /** Replaces a running process, which frees its memory and descriptors. Its fault continues. */
  public void restart(Neighbor neighbor) {
    reportUnit(neighbor, /* isStarted= */ false);
    change(
        neighbor, "restarted " + neighbor.name(), each -> storage.restart(each, nextPid++, false));
    reportUnit(neighbor, /* isStarted= */ true);
  }

  public void deleteFile(Neighbor neighbor) {
    change(neighbor, "deleted " + neighbor.path(), Neighbor::deleteFile);
  }

  public void truncateFile(Neighbor neighbor) {
    change(neighbor, "emptied " + neighbor.path(), Neighbor::truncateFile);
  }

  /** Deletes or empties one of the {@linkplain Storage#isArchive archives}. */
  public void clearArchive(String path, boolean isDeleted) {
    boolean isLoss = storage.isOnlyCopyOfOldFile(path);
    storage.clearArchive(path, isDeleted);
    // It goes with the rest when an operator wipes the data directory.
    if (isLoss && storage.dataBytes() > 0) {
      reportNeedless((isDeleted ? "deleted " : "emptied ") + path);
    }
    limits.enforce();
  }

  /** Called at each whole second of the run, between events. */
  public void onSecond() {
    if (!server().isPowered()) {
      return;
    }
    long nowNanos = nowNanos();
    long ioNanos = diskMeter().busyNanos(nowNanos) - countedIoNanos;
    // The CPU time of a long message is charged when it begins, so it can span seconds.
    long cpuNanos = Math.min(SimTime.SECOND, server().cpuNanos() - countedCpuNanos);
    check(cpuNanos >= 0, "the server used %d ns of CPU time", cpuNanos);
    check(ioNanos >= 0, "the disk was busy for %d ns", ioNanos);
    countedCpuNanos += cpuNanos;
    countedIoNanos += ioNanos;
    int readers = (int) sum(each -> Math.min(1, each.ioDepth()));
    Activity.Workers workers =
        work == null ? Activity.Workers.NONE : work.onSecond(nowNanos, sharedCores());
    server().addWorkerCpu(Math.round(workers.cpus() * SimTime.SECOND));
    activity.record(
        cpuNanos / 1e9,
        workers,
        ioNanos / 1e9,
        runnableThreads() + tenants.cpuSeconds() + server().busyWorkers(),
        readers,
        limits.shortage());
    if (hasFaults() || activity.faultsPerSecond() > 0) {
      countOtherIo(ioNanos);
    }
    network.onSecond(sum(each -> Math.round(each.connectionsPerSecond())), spec().maxConnections());
    if (limits.isDue(nowNanos)) {
      setup.queue().schedule(nowNanos, payload -> limits.enforce(), null);
    }
  }

  /** Estimated heap of the counters and processes. */
  public long estimatedBytes() {
    return 1000
        + neighbors.size() * 200L
        + firewall.estimatedBytes()
        + (work == null ? 0 : work.estimatedBytes());
  }

  /** Counts an OOM kill. The unit of a neighbor restarts it at once. */
  void onOomKill(@Nullable Neighbor victim) {
    oomKills++;
    if (victim != null) {
      storage.restart(victim, nextPid++, /* isAutomatic= */ true);
      reportUnit(victim, /* isStarted= */ true);
    }
  }

  /** Counts the writes of a growing log. */
  void onWritten(long bytes) {
    check(bytes >= 0, "a growing log changed by %d bytes", bytes);
    long requests = (bytes + READ_BYTES - 1) / READ_BYTES;
    long nanos = Math.min(SimTime.SECOND, bytes * WalDisk.NANOS_PER_BYTE);
    diskOffset = diskOffset.plus(new DiskCounters(0, 0, 0, requests, bytes, nanos, 0, nanos));
    logWriteNanos += nanos;
  }

  void enforceLimits() {
    limits.enforce();
  }

  boolean hasFaults() {
    return sum(each -> each.fault() == null ? 0 : 1) > 0;
  }

  long sum(ToLongFunction<Neighbor> amount) {
    long total = 0;
    for (int i = 0; i < neighbors.size(); i++) {
      total += amount.applyAsLong(neighbors.get(i));
    }
    return total;
  }

  /** Adds one second of reads by other processes and by page faults. */
  private void countOtherIo(long serverBusyNanos) {
    long depth = sum(Neighbor::ioDepth);
    long faults = Math.round(activity.faultsPerSecond());
    long faultNanos = faults * FAULT_BYTES * WalDisk.NANOS_PER_BYTE;
    long sequential = depth == 0 ? 0 : SimTime.SECOND / (READ_BYTES * WalDisk.NANOS_PER_BYTE);
    long weighted = depth * SimTime.SECOND + faultNanos;
    long busy = Math.max(0, Math.min(weighted + logWriteNanos, SimTime.SECOND - serverBusyNanos));
    logWriteNanos = 0;
    diskOffset =
        diskOffset.plus(
            new DiskCounters(
                sequential + faults,
                sequential * READ_BYTES + faults * FAULT_BYTES,
                weighted,
                0,
                0,
                0,
                busy,
                weighted));
  }

  private void change(Neighbor neighbor, String what, Consumer<Neighbor> action) {
    if (neighbor.isDecoy()) {
      reportNeedless(what);
    }
    action.accept(neighbor);
    if (neighbor.resolveIfGone() && !neighbor.isResident()) {
      neighbors.remove(neighbor);
    }
    limits.enforce();
  }

  private void reportNeedless(String action) {
    setup
        .trace()
        .record(
            new DamageEvent(
                setup.id().name(), action, "it had no part in the incident", true, false));
  }

  /** Counters start at zero again, and so do the units of all processes. */
  private void onBoot() {
    spec = setup.spec().withCores(spec.cores());
    activity = new Activity(spec().cores());
    diskOffset = DiskCounters.ZERO.minus(diskMeter().counters(nowNanos()));
    countedCpuNanos = server().cpuNanos();
    countedIoNanos = diskMeter().busyNanos(nowNanos());
    oomKills = 0;
    network.onBoot();
    for (Neighbor each : neighbors) {
      each.grow(nowNanos(), 0);
      storage.restart(each, nextPid++, /* isAutomatic= */ false);
    }
    unitFiles.onBoot();
  }

  private void reportUnit(Neighbor neighbor, boolean isStarted) {
    if (neighbor.isProcess() && server().isPowered()) {
      setup.trace().record(new HostEvent.UnitChanged(setup.id(), neighbor.name(), isStarted));
    }
  }

  private DiskMeter diskMeter() {
    return setup.software().disk().meter();
  }

  private long nowNanos() {
    return setup.queue().nowNanos();
  }
}
