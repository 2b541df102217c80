package dev.skew.world.node;

import dev.skew.world.application.Processor;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The external view of a machine's state and process. Simulated code does not read it. */
public final class NodeHandle {

  private final ServiceUnit unit = new ServiceUnit();
  private Runnable onPowerOn = () -> {};
  private Supplier<Processor> processor = () -> Processor.UNLIMITED;
  private @Nullable Machine machine;
  private @Nullable InputObserver inputObserver;
  private ProcessStatus status = ProcessStatus.DOWN;
  private @Nullable NodeProcess process;
  private int life;
  private long startedNanos;
  private boolean powered = true;
  private long poweredNanos;
  private long priorUptimeNanos;
  private long overloadDrops;
  private long cpuNanos;
  private long cpuAtStartNanos;
  private long workerCpuNanos;
  private boolean restarting;

  /** Whether the process is running or paused. */
  public boolean isUp() {
    return status == ProcessStatus.RUNNING || status == ProcessStatus.PAUSED;
  }

  public boolean isPaused() {
    return status == ProcessStatus.PAUSED;
  }

  /** Whether no process is running or booting. */
  public boolean isDown() {
    return status == ProcessStatus.DOWN;
  }

  /** Whether a supervisor is about to start the process again. */
  public boolean isRestarting() {
    return restarting || unit.isBackingOff();
  }

  public ServiceUnit unit() {
    return unit;
  }

  /** The resources of the current process, including leaks; none if it is down. */
  public ProcessUsage usage() {
    if (process == null) {
      return ProcessUsage.NONE;
    }
    ProcessUsage own = process.usage();
    return new ProcessUsage(
        own.residentBytes() + unit.leakedBytes(),
        own.openFiles() + unit.leakedDescriptors(),
        own.connections());
  }

  /** Sets an action to run when the machine boots after a power loss. */
  public void onPowerOn(Runnable action) {
    onPowerOn = action;
  }

  /** Gives its processes the CPUs of an operating system. */
  public void setProcessor(Supplier<Processor> cpus) {
    processor = cpus;
  }

  Processor processor() {
    return processor.get();
  }

  /** {@code down}, {@code booting}, {@code running} or {@code paused}. */
  public String status() {
    return status.label();
  }

  /** The current process, or null if there is none. */
  public @Nullable NodeProcess process() {
    return process;
  }

  /** Lets the machine and its first process appear to have started this long before the run. */
  public void backdate(long nanos) {
    poweredNanos = -nanos;
    priorUptimeNanos = nanos;
  }

  /** How long the process had been running before the run; 0 after a restart. */
  public long priorUptimeNanos() {
    return priorUptimeNanos;
  }

  /** When the process started, by the machine's monotonic clock; negative before the run. */
  public long startedNanos() {
    return startedNanos;
  }

  /** Whether the machine is on, regardless of its process. */
  public boolean isPowered() {
    return powered;
  }

  /** When the machine was last switched on, by its monotonic clock; negative before the run. */
  public long poweredNanos() {
    return poweredNanos;
  }

  /** The queueing delay of new work for the CPU. */
  public long waitNanos() {
    return machine == null ? 0 : machine.waitNanos();
  }

  /** The CPU time that all incarnations of the server have used. */
  public long cpuNanos() {
    return cpuNanos;
  }

  /** How many times longer than a healthy CPU those of the machine take. */
  public double cpuSlowdown() {
    return machine == null ? 1 : machine.slowdown();
  }

  /** Counts CPU time that the current process has used besides handling its messages. */
  public void addWorkerCpu(long nanos) {
    workerCpuNanos += nanos;
  }

  /** See {@link NodeProcess#busyWorkers}. */
  public double busyWorkers() {
    return process == null || isPaused() ? 0 : process.busyWorkers();
  }

  /** The CPU time that the current process has used. */
  public long processCpuNanos() {
    return cpuNanos - cpuAtStartNanos + workerCpuNanos;
  }

  /** The peers to which the process has a stream open. */
  public List<NodeId> connectedPeers() {
    return machine == null ? List.of() : machine.connectedPeers();
  }

  /** The incarnation: the number of processes that have exited. */
  public int life() {
    return life;
  }

  /** The number of messages dropped by a full input queue. */
  public long overloadDrops() {
    return overloadDrops;
  }

  /** Adds an observer of the inputs of its processes. */
  public void observeInputs(InputObserver observer) {
    InputObserver earlier = inputObserver;
    inputObserver =
        earlier == null
            ? observer
            : (process, input) -> {
              earlier.beforeInput(process, input);
              observer.beforeInput(process, input);
            };
  }

  void beforeInput(NodeProcess running, NodeActor.Command input) {
    if (inputObserver != null) {
      inputObserver.beforeInput(
          running, input instanceof NodeActor.Deliver message ? message : null);
    }
  }

  void setMachine(Machine value) {
    machine = value;
  }

  void onPowerLost() {
    powered = false;
  }

  /** Records a power-on, unless the machine is already on. */
  void onPowered(long monotonicNanos) {
    if (!powered) {
      powered = true;
      poweredNanos = monotonicNanos;
      onPowerOn.run();
    }
  }

  void onStarted(long monotonicNanos, boolean isFirst) {
    priorUptimeNanos = isFirst ? priorUptimeNanos : 0;
    startedNanos = monotonicNanos - priorUptimeNanos;
    cpuAtStartNanos = cpuNanos;
    workerCpuNanos = 0;
  }

  void useCpu(long nanos) {
    // Each incarnation can be charged up to the horizon, and readers add other CPU time.
    cpuNanos = Math.min(cpuNanos + nanos, Long.MAX_VALUE / 2);
  }

  void setStatus(ProcessStatus value) {
    status = value;
  }

  void setProcess(@Nullable NodeProcess value) {
    process = value;
  }

  void setRestarting(boolean due) {
    restarting = due;
  }

  void onProcessEnded() {
    life++;
  }

  void countOverload() {
    overloadDrops++;
  }

  /** Estimated heap of the machine and its process. */
  public long estimatedBytes() {
    return (machine == null ? 0 : machine.estimatedBytes())
        + (process == null ? 0 : process.estimatedBytes());
  }
}
