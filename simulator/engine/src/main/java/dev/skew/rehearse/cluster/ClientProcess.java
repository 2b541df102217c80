package dev.skew.rehearse.cluster;

import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.ClientCounters;

/**
 * A process that simulates the clients of one workload at one address.
 *
 * @param place its index among the processes at the address, from 0
 * @param destination its target: a role or a service name
 */
public record ClientProcess(
    NodeId address, int place, String workload, String destination, ClientCounters counters) {}
