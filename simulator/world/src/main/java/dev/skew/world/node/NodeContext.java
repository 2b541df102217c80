package dev.skew.world.node;

import dev.skew.kernel.EventTarget;
import dev.skew.kernel.TraceEvent;
import dev.skew.world.application.Processor;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Traffic;
import dev.skew.world.network.WireMessage;
import dev.skew.world.sampling.Sampling;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** The machine's interface to the process that runs on it. */
public interface NodeContext {

  NodeId self();

  /** Virtual time, for the simulation's bookkeeping; the process's own time is {@link #clock}. */
  long nowNanos();

  NodeClock clock();

  /** How long the process had been running before the run. Only its reports may depend on it. */
  default long priorUptimeNanos() {
    return 0;
  }

  void send(NodeId to, Channel channel, WireMessage message);

  /** Closes the outgoing connection to a peer, dropping messages in flight. */
  void disconnect(NodeId peer, Channel channel);

  /**
   * Schedules {@link NodeProcess#onTimer} with {@code token} after {@code localNanos} on this
   * node's clock.
   *
   * @return a handle for {@link #cancelTimer}
   */
  long setTimer(long localNanos, Object token);

  /**
   * Sets a timer as {@link #setTimer} does, at a virtual time that the caller computed from the
   * clock.
   */
  long setTimerAt(long dueNanos, Object token);

  void cancelTimer(long handle);

  /** The target for disk completions, which calls {@link NodeProcess#onDisk}. */
  EventTarget disk();

  /** The peers with a Raft message connection to this node, oldest connection first. */
  List<NodeId> connectedPeers();

  /** The kernel's statistics of its traffic with a peer. */
  Traffic traffic(NodeId peer);

  void trace(TraceEvent event);

  /** Accounts for the CPU time of messages that a sampled one stands for, without any delay. */
  default void countMessages(int count) {}

  /** Tells {@link #sampling} about the CPU load of such messages, without accounting for them. */
  default void noteUnsimulatedMessages(int count) {}

  /** The run's sampling of traffic, which needs to know the load on each limited resource. */
  default Sampling sampling() {
    return Sampling.NONE;
  }

  /** The CPUs of the machine, for the threads that work on requests. */
  default Processor processor() {
    return Processor.UNLIMITED;
  }

  /** Exits the process with a panic message; the machine stays up. */
  void panic(String message);

  /** Ends the process as a failure, which its unit may restart. */
  default void fail(ServiceUnit.Exit exit) {
    panic(exit.label());
  }

  /** Exits the process after a termination request; its supervisor restarts it. */
  void exit();

  /**
   * Exits the process voluntarily; its supervisor starts the version then installed after a delay
   * (systemd's {@code RestartSec}).
   */
  void restart(long afterNanos);
}
