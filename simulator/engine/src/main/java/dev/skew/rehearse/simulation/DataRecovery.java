package dev.skew.rehearse.simulation;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Function;

/**
 * What an operator can do for the data of a store that has a ledger. A drill uses it to tell the
 * writes that a fault destroyed from those that a better repair would have kept. The store's {@link
 * RecoveryCheck} implements it, and must not change the run.
 */
public interface DataRecovery {

  /** Whether the program that holds the data runs on a server. */
  boolean isRunning(NodeId server);

  /**
   * The values of each key that the best repair would get from one running server, such as its rows
   * after it has applied its log.
   */
  Function<String, List<String>> recoverableFrom(NodeId server);

  /** Whether the store has a tool that copies the writes of a second leader to the first. */
  default boolean canCopyFromSecondLeader() {
    return false;
  }
}
