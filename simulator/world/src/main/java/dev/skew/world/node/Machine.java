package dev.skew.world.node;

import dev.skew.kernel.EventTarget;
import dev.skew.kernel.Horizon;
import dev.skew.kernel.TraceEvent;
import dev.skew.world.application.Processor;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Latency;
import dev.skew.world.network.Traffic;
import dev.skew.world.network.WireMessage;
import dev.skew.world.sampling.LoadGauge;
import dev.skew.world.sampling.Sampling;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A machine: one CPU with a bounded input queue, a clock, a disk that survives crashes, and the
 * current server process.
 *
 * <p>A message takes effect when its handling starts, and then keeps the CPU busy: an idle machine
 * responds once it has woken up, a busy one after its backlog. On shared CPUs it takes effect when
 * the handling ends, and waking up for a timer or the disk also takes time.
 */
final class Machine implements NodeContext {

  /** The cost of a message, including decoding and replying, relative to a bare wake-up. */
  private static final int MESSAGE_PER_WAKE_UP = 4;

  private final MachineSetup setup;
  private final NodeHandle handle;
  private final EventTarget self;
  private final boolean isGuest;
  private final ArrayDeque<NodeActor.Command> backlog = new ArrayDeque<>();
  private final EventTarget disk;
  private final LoadGauge cpuLoad;
  private final Set<NodeId> connected = new LinkedHashSet<>();
  private final @Nullable HostProcessors host;
  private final @Nullable Latency wakeUp;
  private final @Nullable ClientGateway gateway;

  private @Nullable NodeProcess process;

  /** The work in progress on a shared CPU. */
  private NodeActor.@Nullable Command inProgress;

  private ProcessStatus status = ProcessStatus.DOWN;
  private int incarnation;
  private boolean startsWithRun;
  private long busyUntilNanos;
  private double slowdown = 1;
  private NodeActor.Pressure pressure = NodeActor.Pressure.NONE;
  private boolean wakeScheduled;
  private long restartNanos;
  private long restartTimer;

  /** Whether the process was paused while booting. */
  private boolean pausedAtBoot;

  /** Whether its boot has finished during that pause. */
  private boolean bootDue;

  /**
   * @param self the machine's actor, which receives its events
   */
  Machine(MachineSetup setup, EventTarget self, boolean isGuest) {
    this.isGuest = isGuest;
    this.setup = setup;
    this.handle = setup.handle();
    this.host = setup.service().host();
    this.wakeUp = setup.service().wakeUp();
    this.gateway = ClientGateway.of(setup);
    this.self = self;
    this.cpuLoad = setup.sampling().gauge("the CPU of " + setup.id().name());
    handle.setMachine(this);
    this.disk =
        token -> {
          if (token != null) {
            self.onEvent(new NodeActor.DiskDone(incarnation, token));
          }
        };
    setup
        .network()
        .attach(setup.id(), setup.region(), new MachineEndpoint(self, connected, gateway));
    setup.network().processDown(setup.id());
  }

  /** Starts the process, which serves once it has booted. */
  void start() {
    start(/* isAutomatic= */ false);
  }

  /** Restarts a failed process, unless it has been started or stopped since. */
  void respawn(int failedIncarnation) {
    if (incarnation != failedIncarnation || !handle.unit().isBackingOff()) {
      return;
    }
    if (handle.unit().isEnabled()) {
      start(/* isAutomatic= */ true);
    } else {
      handle.unit().onExit(ServiceUnit.Exit.SUCCESS);
    }
  }

  @Override
  public void fail(ServiceUnit.Exit exit) {
    if (status == ProcessStatus.DOWN) {
      return;
    }
    setup.software().disk().processEnded();
    end(exit);
    ServiceUnit unit = handle.unit();
    OptionalLong delay = unit.backOff(nowNanos());
    if (unit.restartsOnFailure()) {
      trace(new UnitFailed(self(), exit, unit.restarts(), delay.orElse(-1)));
    }
    delay.ifPresent(
        nanos ->
            setup.queue().schedule(nowNanos() + nanos, self, new NodeActor.Respawn(incarnation)));
  }

  private void start(boolean isAutomatic) {
    if (status != ProcessStatus.DOWN) {
      return;
    }
    handle.unit().onStart(nowNanos(), isAutomatic);
    handle.setRestarting(false);
    handle.onPowered(clock().monotonicNanos(nowNanos()));
    if (handle.unit().takeSkippedStart()) {
      return;
    }
    setStatus(ProcessStatus.BOOTING);
    startsWithRun = incarnation == 0 && nowNanos() == 0;
    Latency boot = incarnation == 0 ? setup.service().firstBoot() : setup.service().boot();
    setup.queue().schedule(nowNanos() + sampleNanos(boot), self, new NodeActor.Booted(incarnation));
  }

  void onBooted(int bootedIncarnation) {
    if (status != ProcessStatus.BOOTING || bootedIncarnation != incarnation) {
      return;
    }
    if (pausedAtBoot) {
      bootDue = true;
      return;
    }
    setup.software().library().onStart(this);
    NodeProcess booted = setup.software().boot(this, incarnation);
    process = booted;
    handle.setProcess(booted);
    handle.onStarted(clock().monotonicNanos(nowNanos()), startsWithRun);
    setStatus(ProcessStatus.RUNNING);
    setup.network().processUp(self());
    booted.onStart();
    setup.observer().onStepped(self());
  }

  void crash(boolean powerLost, boolean torn) {
    if (powerLost) {
      handle.onPowerLost();
      setup.network().powerLost(self());
    }
    if (status == ProcessStatus.DOWN) {
      if (handle.unit().isBackingOff()) {
        handle.unit().onExit(ServiceUnit.Exit.SIGNAL);
      } else if (handle.isRestarting()) {
        handle.setRestarting(false);
        setup.queue().cancel(restartTimer);
      }
      return;
    }
    if (powerLost) {
      int lost = setup.software().disk().powerLost();
      if (lost > 0) {
        trace(new WritesLost(self(), lost, torn));
      }
    } else {
      setup.software().disk().processEnded();
    }
    end(ServiceUnit.Exit.SIGNAL);
  }

  void pause() {
    if (status == ProcessStatus.RUNNING) {
      setStatus(ProcessStatus.PAUSED);
      setup.network().processFrozen(self());
    } else if (status == ProcessStatus.BOOTING) {
      pausedAtBoot = true;
    }
  }

  void resume() {
    if (status == ProcessStatus.PAUSED) {
      setStatus(ProcessStatus.RUNNING);
      setup.network().processThawed(self());
      busyUntilNanos = nowNanos();
      serveNext();
    } else if (pausedAtBoot) {
      pausedAtBoot = false;
      if (bootDue) {
        bootDue = false;
        onBooted(incarnation);
      }
    }
  }

  void slowDown(double factor) {
    slowdown = factor;
  }

  double slowdown() {
    return slowdown;
  }

  void setPressure(NodeActor.Pressure current) {
    pressure = current;
  }

  /** Runs work immediately if the CPU is free, and otherwise queues it. */
  void admit(NodeActor.Command work) {
    if (status == ProcessStatus.DOWN || status == ProcessStatus.BOOTING || isStale(work)) {
      return;
    }
    if (!pressure.acceptsConnections()
        && work instanceof NodeActor.Deliver request
        && request.channel() == Channel.CLIENT_REQUEST) {
      return;
    }
    if (pressure.wakeUpNanos() > 0 && !hasWork() && busyUntilNanos <= nowNanos()) {
      busyUntilNanos = nowNanos() + pressure.wakeUpNanos();
    }
    if (status == ProcessStatus.RUNNING
        && backlog.isEmpty()
        && inProgress == null
        && busyUntilNanos <= nowNanos()) {
      if (wakeUp != null && work instanceof NodeActor.Deliver) {
        // Waiting for the scheduler uses no CPU time, and later messages share the wait.
        long delayNanos = wakeUp.sampleNanos(setup.random().nextDouble());
        busyUntilNanos = nowNanos() + Math.round(delayNanos * pressure.cpuFactor());
        backlog.addLast(work);
      } else {
        begin(work);
      }
      wakeWhenFree();
    } else if (backlog.size() < setup.service().queueLimit()
        || !(work instanceof NodeActor.Deliver)) {
      backlog.addLast(work);
      wakeWhenFree();
    } else {
      handle.countOverload();
    }
  }

  /** Serves queued work once the CPU is free. */
  void serveNext() {
    wakeScheduled = false;
    while (status == ProcessStatus.RUNNING && hasWork() && busyUntilNanos <= nowNanos()) {
      NodeActor.Command done = inProgress;
      if (done != null) {
        inProgress = null;
        serve(done);
        continue;
      }
      NodeActor.Command work = backlog.removeFirst();
      if (!isStale(work)) {
        begin(work);
      }
    }
    wakeWhenFree();
  }

  /** The queueing delay of new work, assuming the median service time. */
  long waitNanos() {
    return Math.max(0, busyUntilNanos - nowNanos())
        + Horizon.round(backlog.size() * medianCostNanos());
  }

  private double medianCostNanos() {
    return setup.service().message().sampleNanos(0.5) * slowdown * pressure.cpuFactor();
  }

  private boolean hasWork() {
    return inProgress != null || !backlog.isEmpty();
  }

  /** A dedicated CPU serves work immediately; a shared one, at its completion time. */
  private void begin(NodeActor.Command work) {
    HostProcessors shared = host;
    if (shared == null) {
      if (work instanceof NodeActor.Deliver) {
        busyUntilNanos = nowNanos() + useCpu(sampleNanos(setup.service().message()));
      }
      serve(work);
      return;
    }
    inProgress = work;
    double cost =
        sampleNanos(setup.service().message()) * shared.coldness(nowNanos() - busyUntilNanos);
    boolean isMessage = work instanceof NodeActor.Deliver;
    busyUntilNanos =
        shared.serve(
            nowNanos(), useCpu(Horizon.round(isMessage ? cost : cost / MESSAGE_PER_WAKE_UP)));
  }

  @Override
  public long priorUptimeNanos() {
    return startsWithRun ? handle.priorUptimeNanos() : 0; // also while a later process boots
  }

  @Override
  public void countMessages(int count) {
    if (count > 0) {
      useCpu(Horizon.times(sampleNanos(setup.service().message()), count));
    }
  }

  @Override
  public void noteUnsimulatedMessages(int count) {
    if (count > 0) {
      cpuLoad.addWork(count * medianCostNanos());
    }
  }

  @Override
  public Sampling sampling() {
    return setup.sampling();
  }

  @Override
  public Processor processor() {
    return handle.processor();
  }

  /** Accounts for CPU time, and returns the elapsed time under contention. */
  private long useCpu(long nanos) {
    handle.useCpu(nanos);
    cpuLoad.addWork(nanos * pressure.cpuFactor());
    return Horizon.round(nanos * pressure.cpuFactor());
  }

  private void wakeWhenFree() {
    if (!wakeScheduled && status == ProcessStatus.RUNNING && hasWork()) {
      wakeScheduled = true;
      setup.queue().schedule(busyUntilNanos, self, NodeActor.Processor.FREE);
    }
  }

  private void serve(NodeActor.Command work) {
    NodeProcess running = process;
    if (running == null) {
      return;
    }
    if (work instanceof NodeActor.Terminate terminate) {
      restartNanos = terminate.restartNanos();
      running.onTerminate();
    } else {
      handle.beforeInput(running, work);
      NodeActor.deliver(work, setup.software().library(), running);
    }
    setup.observer().onStepped(self());
  }

  /** Whether work belongs to an earlier incarnation of the process. */
  private boolean isStale(NodeActor.Command work) {
    return (work instanceof NodeActor.TimerFired timer && timer.incarnation() != incarnation)
        || (work instanceof NodeActor.DiskDone done && done.incarnation() != incarnation);
  }

  private void end(ServiceUnit.Exit exit) {
    handle.unit().onExit(exit);
    process = null;
    handle.setProcess(null);
    setup.software().library().onExit();
    incarnation++;
    handle.onProcessEnded();
    connected.clear();
    backlog.clear();
    inProgress = null;
    pausedAtBoot = false;
    bootDue = false;
    busyUntilNanos = nowNanos();
    setup.network().processDown(self());
    setStatus(ProcessStatus.DOWN);
  }

  private void setStatus(ProcessStatus next) {
    status = next;
    handle.setStatus(next);
    if (!isGuest) {
      trace(new MachineChanged(self(), next.label()));
    } else if (next == ProcessStatus.DOWN) {
      trace(new GuestExited(self()));
    }
  }

  private long sampleNanos(Latency latency) {
    return Horizon.round(latency.sampleNanos(setup.random().nextDouble()) * slowdown);
  }

  @Override
  public NodeId self() {
    return setup.id();
  }

  @Override
  public long nowNanos() {
    return setup.queue().nowNanos();
  }

  @Override
  public NodeClock clock() {
    return setup.clock();
  }

  @Override
  public void send(NodeId to, Channel channel, WireMessage message) {
    if (gateway != null && channel == Channel.CLIENT_REPLY) {
      gateway.reply(to, message);
    } else {
      setup.network().send(self(), to, channel, message);
    }
  }

  @Override
  public void disconnect(NodeId peer, Channel channel) {
    setup.network().abandon(self(), peer, channel);
  }

  @Override
  public long setTimer(long localNanos, Object token) {
    return setTimerAt(nowNanos() + clock().virtualDelay(nowNanos(), localNanos), token);
  }

  @Override
  public long setTimerAt(long dueNanos, Object token) {
    return setup
        .queue()
        .schedule(
            Math.max(dueNanos, nowNanos()), self, new NodeActor.TimerFired(incarnation, token));
  }

  @Override
  public void cancelTimer(long timer) {
    setup.queue().cancel(timer);
  }

  @Override
  public EventTarget disk() {
    return disk;
  }

  @Override
  public List<NodeId> connectedPeers() {
    return List.copyOf(connected);
  }

  @Override
  public Traffic traffic(NodeId peer) {
    return setup.network().traffic(self(), peer, Channel.RAFT_MESSAGE);
  }

  @Override
  public void trace(TraceEvent event) {
    setup.trace().record(event);
  }

  @Override
  public void panic(String message) {
    trace(new ProcessPanicked(self(), message));
    fail(ServiceUnit.Exit.EXIT_CODE);
  }

  @Override
  public void exit() {
    setup.software().disk().processEnded();
    end(ServiceUnit.Exit.SUCCESS);
    if (restartNanos < 0) {
      restartNanos = 0;
      return;
    }
    handle.setRestarting(true);
    restartTimer = setup.queue().schedule(nowNanos() + restartNanos, self, new NodeActor.Start());
  }

  @Override
  public void restart(long afterNanos) {
    restartNanos = afterNanos;
    exit();
  }

  /** Estimated heap of the input queue and the set of peers. */
  long estimatedBytes() {
    return backlog.size() * 250L + connected.size() * 48L;
  }
}
