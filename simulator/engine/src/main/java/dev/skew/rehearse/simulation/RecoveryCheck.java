package dev.skew.rehearse.simulation;

import dev.skew.world.fault.Fault;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * Reports why a system in a drill has not recovered. Shared code already checks client requests,
 * stopped servers, clocks and active faults. A check must not change the run.
 */
public interface RecoveryCheck {

  /** The current problems. Called once a second, from the first fault on. */
  List<RecoveryProblem> problems(long atNanos);

  /** Whether the system depends on a node; false for a removed member or a spare. */
  default boolean isInService(NodeId node) {
    return true;
  }

  /** Whether {@link #problems} shows all effects of a fault, so that it may stay active. */
  default boolean covers(Fault fault) {
    return false;
  }

  /**
   * Damage that has followed from an operator's action on a server, and that only a checker can
   * see. A drill charges it if its responders have acted on that server. This method is not part of
   * the stable API.
   */
  default List<DamageEvent> damage() {
    return List.of();
  }

  /**
   * The steps of a careful repair that operators have left out so far. This method is not part of
   * the stable API.
   */
  default List<Omission> omissions() {
    return List.of();
  }

  /** Whether a server must restart to forget the timestamps that it took from a wrong clock. */
  default boolean remembersWrongTime() {
    return false;
  }

  /**
   * Committed writes that are gone, including those that later writes hide from the checkers. It is
   * read only if the system has no ledger of writes, as in a frozen model.
   */
  default long lostWrites() {
    return 0;
  }

  /**
   * How many writes may have existed only on failed servers, so that no repair could keep them. It
   * is read only if the system has no ledger of writes.
   */
  default long unrecoverableWrites() {
    return 0;
  }
}
