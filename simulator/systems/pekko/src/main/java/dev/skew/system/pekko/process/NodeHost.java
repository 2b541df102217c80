package dev.skew.system.pekko.process;

import dev.skew.system.pekko.api.Facts;

/** What the actor system of a node needs from the simulation, and what it lets Skew observe. */
public interface NodeHost extends ProcessHost {

  NodeProgram program();

  /** Whether the scenario has a Pekko node with this host name. */
  boolean isNode(String hostName);

  void send(String peer, Frame frame);

  /** Resets the connection to a peer, and drops the frames that it has not delivered. */
  void resetConnection(String peer, boolean isControl);

  /** The database that all nodes share. */
  StoredData database();

  /** The machine's own disk. */
  StoredData disk();

  Facts facts();

  void onActorStarted(RunningActor actor);

  void onActorStopped(RunningActor actor);
}
