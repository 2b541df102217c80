package dev.skew.rehearse.cluster;

import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.ClientCounters;

/**
 * A process that plays the clients of one workload at one address.
 *
 * @param place among those at the address, from 0
 * @param destination what it asks: a role, or the name of a service
 */
public record ClientProcess(
    NodeId address, int place, String workload, String destination, ClientCounters counters) {}
