package dev.skew.world.replica;

/**
 * What the statements of a server currently compete for.
 *
 * @param busyConnections the connections that run a statement
 * @param freeConnections how many more connections the server would accept
 * @param hasLockedRows whether an open transaction holds row locks
 */
public record Contention(long busyConnections, long freeConnections, boolean hasLockedRows) {}
