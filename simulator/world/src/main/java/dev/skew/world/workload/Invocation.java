package dev.skew.world.workload;

import dev.skew.world.kv.Operation;
import dev.skew.world.topology.NodeId;

/**
 * An operation that a client started.
 *
 * @param id dense from 0, in the start order of a history's operations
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
    long invokedNanos) {}
