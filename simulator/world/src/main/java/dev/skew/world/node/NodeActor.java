package dev.skew.world.node;

import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** The actor that wraps a {@link Machine} and its server process. */
public final class NodeActor {

  /** A message to a machine. */
  public sealed interface Command {}

  /** A message arrived from the network. */
  public record Deliver(NodeId from, Channel channel, WireMessage message) implements Command {}

  /** The connection from or to a peer broke. */
  public record Disconnected(NodeId peer, Channel channel) implements Command {}

  /** A message to a peer was dropped for lack of a connection. */
  public record Unreachable(NodeId peer, Channel channel, @Nullable WireMessage message)
      implements Command {

    public Unreachable(NodeId peer, Channel channel) {
      this(peer, channel, null);
    }
  }

  /** Starts the process, at the beginning or after a crash. */
  public record Start() implements Command {}

  /**
   * Kills the process.
   *
   * @param powerLost whether the machine also loses power, and so its unsynced writes
   * @param torn whether the last record is left half written
   */
  public record Crash(boolean powerLost, boolean torn) implements Command {}

  /**
   * Sends SIGTERM; the process exits when it is ready, and its supervisor restarts it.
   *
   * @param restartNanos the delay from exit to restart; negative if it stays down
   */
  public record Terminate(long restartNanos) implements Command {}

  /** Pauses the process (SIGSTOP, a long GC pause); its timers and messages wait. */
  public record Pause() implements Command {}

  /** Resumes a paused process. */
  public record Resume() implements Command {}

  /**
   * Multiplies the process's service times.
   *
   * @param factor 1 is healthy
   */
  public record SlowDown(double factor) implements Command {}

  /**
   * Other processes compete for the host's resources.
   *
   * @param cpuFactor the multiplier of elapsed time, without more CPU time
   * @param wakeUpNanos how long an idle process waits before it can run
   * @param acceptsConnections false while descriptors or connection tracking entries are exhausted
   */
  public record Pressure(double cpuFactor, long wakeUpNanos, boolean acceptsConnections)
      implements Command {
    public static final Pressure NONE = new Pressure(1, 0, /* acceptsConnections= */ true);
  }

  /** The kernel kills the process to free memory. */
  public record OomKill() implements Command {}

  /** Another process kills it with SIGKILL, which its unit treats as a failure. */
  public record Kill() implements Command {}

  /** The backoff after a failure has ended. */
  record Respawn(int incarnation) implements Command {}

  record TimerFired(int incarnation, Object token) implements Command {}

  record DiskDone(int incarnation, Object token) implements Command {}

  /** The process has been loaded and has read its disk. */
  record Booted(int incarnation) implements Command {}

  enum Processor implements Command {
    /** The CPU is free for the next queued message. */
    FREE
  }

  public static Behavior<Command> create(MachineSetup setup) {
    return Behaviors.setup(
        context -> {
          Machine machine = new Machine(setup, setup.actors().target(context.getSelf()), false);
          return Behaviors.receiveMessage(command -> onCommand(machine, command));
        });
  }

  private NodeActor() {}

  /** Tests the most common types first, which is cheaper per message than a list of matchers. */
  static Behavior<Command> onCommand(Machine machine, Command command) {
    if (command instanceof Deliver
        || command instanceof TimerFired
        || command instanceof DiskDone
        || command instanceof Disconnected
        || command instanceof Unreachable) {
      machine.admit(command);
    } else if (command == Processor.FREE) {
      machine.serveNext();
    } else {
      onControl(machine, command);
    }
    return Behaviors.same();
  }

  /** Passes an input to a process, unless its library takes it. */
  static void deliver(Command input, ProcessLibrary library, NodeProcess process) {
    if (input instanceof Deliver deliver) {
      if (!library.onMessage(deliver.from(), deliver.channel(), deliver.message())) {
        process.onMessage(deliver.from(), deliver.channel(), deliver.message());
      }
    } else if (input instanceof TimerFired timer) {
      if (!library.onTimer(timer.token())) {
        process.onTimer(timer.token());
      }
    } else if (input instanceof DiskDone done) {
      process.onDisk(done.token());
    } else if (input instanceof Disconnected lost) {
      if (!library.onDisconnect(lost.peer(), lost.channel())) {
        process.onDisconnect(lost.peer(), lost.channel());
      }
    } else if (input instanceof Unreachable failed) {
      WireMessage unsent = failed.message();
      if (unsent == null || !library.onUnreachable(failed.peer(), failed.channel(), unsent)) {
        process.onUnreachable(failed.peer(), failed.channel());
      }
    }
  }

  /** Handles lifecycle, fault and operator commands. */
  private static void onControl(Machine machine, Command command) {
    if (command instanceof Booted booted) {
      machine.onBooted(booted.incarnation());
    } else if (command instanceof Start) {
      machine.start();
    } else if (command instanceof Crash crash) {
      machine.crash(crash.powerLost(), crash.torn());
    } else if (command instanceof Terminate) {
      machine.admit(command); // a paused process handles it when it resumes
    } else if (command instanceof Pause) {
      machine.pause();
    } else if (command instanceof Resume) {
      machine.resume();
    } else if (command instanceof SlowDown slow) {
      machine.slowDown(slow.factor());
    } else if (command instanceof Pressure pressure) {
      machine.setPressure(pressure);
    } else if (command instanceof OomKill) {
      machine.fail(ServiceUnit.Exit.OOM_KILL);
    } else if (command instanceof Kill) {
      machine.fail(ServiceUnit.Exit.SIGNAL);
    } else if (command instanceof Respawn respawn) {
      machine.respawn(respawn.incarnation());
    } else {
      throw new AssertionError("unknown command " + command);
    }
  }
}
