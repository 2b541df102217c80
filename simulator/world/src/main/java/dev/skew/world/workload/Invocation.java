package dev.skew.world.workload;

import dev.skew.world.kv.Operation;
import dev.skew.world.topology.NodeId;

/**
 * An operation that a client started.
 *
 * @param id dense from 0, in the start order of a history's operations; negative for a request
 *     outside the sample, which is in no history
 * @param session number of the session within its client, from 0
 * @param requestId the id of the first attempt, unique per client
 * @param node the target of the first attempt
 */
public record Invocation(
    long id,
    NodeId client,
    int session,
    long requestId,
    NodeId node,
    Operation operation,
    boolean critical,
    long invokedNanos) {

  /**
   * The ID of the requests that an operation of a sample usually stands for, while they are
   * simulated too. It is below -1, which services use for work that belongs to no user.
   */
  static long idOutsideSample(long sampledId) {
    return -2 - sampledId;
  }

  /** The ID of the operation that represents a request in the history; -1 remains -1. */
  public static long recordedId(long id) {
    return id < 0 ? -2 - id : id;
  }

  /**
   * Whether it only adds load, so that measures count the same share of the requests at all times.
   */
  public boolean isOutsideSample() {
    return id < 0;
  }
}
