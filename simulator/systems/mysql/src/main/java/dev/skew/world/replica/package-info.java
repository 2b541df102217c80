/**
 * Asynchronous and semisynchronous single-primary replication as in MySQL 8.0: a binary log,
 * receiver and applier threads, and global transaction identifiers.
 *
 * <p>{@link dev.skew.world.replica.MysqlNode} is one server in any role, configured by {@link
 * dev.skew.world.replica.ReplicaSettings}, with one file per rule. It turns each {@link
 * dev.skew.world.replica.ReplicaInput} into a list of {@link dev.skew.world.replica.ReplicaEffect}.
 * Servers exchange {@link dev.skew.world.replica.ReplicaMessage}, accept {@link
 * dev.skew.world.replica.ReplicaOrder} from operators and record {@link
 * dev.skew.world.replica.ReplicaEvent}. {@link dev.skew.world.replica.ReplicaStatus} is the output
 * of {@code SHOW REPLICA STATUS}.
 *
 * <p>The primary syncs a transaction to its binary log, sends it to the replicas, and responds
 * without waiting for them. A replica's receiver stores it in a relay log, which the applier
 * executes serially. A replica can thus be behind in two ways. What it has received but not applied
 * only makes its reads stale, since a promotion executes the relay log first. What it has not
 * received is missing after a forced promotion. Semisynchronous replication closes that gap by
 * waiting for one replica's acknowledgment, but only until its timeout, after which the primary
 * continues asynchronously.
 *
 * <p>"Manual" in a comment is the MySQL 8.0 Reference Manual. Imports kernel, topology, clock,
 * network and kv. Uses no Pekko, I/O or system clock.
 */
@NullMarked
package dev.skew.world.replica;

import org.jspecify.annotations.NullMarked;
