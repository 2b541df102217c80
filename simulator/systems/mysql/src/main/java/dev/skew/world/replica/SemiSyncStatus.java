package dev.skew.world.replica;

/**
 * The gauges of semisynchronous replication.
 *
 * @param isSourceOn whether commits wait for an acknowledgment
 * @param isReplicaOn whether the receiver runs and acknowledges
 * @param clients the connected replicas that acknowledge
 * @param waitSessions 1 while a commit waits; those behind it wait for the commit queue
 */
public record SemiSyncStatus(
    boolean isSourceOn, boolean isReplicaOn, int clients, int waitSessions) {}
