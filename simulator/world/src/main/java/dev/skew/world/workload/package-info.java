/**
 * Simulated clients, their workloads and the history of their operations.
 *
 * <p>A {@link dev.skew.world.workload.WorkloadProfile} describes a group of clients, a {@link
 * dev.skew.world.workload.ClientActor} runs one client process with many sessions, and checkers see
 * only the {@link dev.skew.world.workload.History}. Imports kernel, topology, network and kv, and
 * Pekko only in {@code ClientActor}. Does not depend on node internals or checkers.
 */
@NullMarked
package dev.skew.world.workload;

import org.jspecify.annotations.NullMarked;
