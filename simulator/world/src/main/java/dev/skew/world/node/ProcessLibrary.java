package dev.skew.world.node;

import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;

/**
 * Code inside a server process that has its own connections and timers, such as the client of a
 * data store. It is offered each input before the process, and returns whether it took the input.
 */
public interface ProcessLibrary {

  /** Takes no input. */
  ProcessLibrary NONE = new ProcessLibrary() {};

  /** Called before each incarnation of the process boots. */
  default void onStart(NodeContext context) {}

  default boolean onMessage(NodeId from, Channel channel, WireMessage message) {
    return false;
  }

  default boolean onTimer(Object token) {
    return false;
  }

  default boolean onDisconnect(NodeId peer, Channel channel) {
    return false;
  }

  /** A message did not leave the machine, for lack of a connection. */
  default boolean onUnreachable(NodeId peer, Channel channel, WireMessage message) {
    return false;
  }

  /** The process has ended, in any way. Its timers do not fire. */
  default void onExit() {}
}
