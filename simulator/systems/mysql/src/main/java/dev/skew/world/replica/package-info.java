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
 * <p>"Manual" in a comment is the MySQL 8.0 Reference Manual. Imports kernel, topology, clock,
 * network and kv. Uses no Pekko, I/O or system clock.
 */
@NullMarked
package dev.skew.world.replica;

import org.jspecify.annotations.NullMarked;
