/**
 * Raft as implemented by etcd-io/raft (in etcd 3.4 and 3.5), written as pure steps. {@link
 * dev.skew.world.raft.RaftCore} takes a {@link dev.skew.world.raft.RaftState} and a {@link
 * dev.skew.world.raft.RaftInput}, and returns the next state and the {@link
 * dev.skew.world.raft.RaftEffect}s that a driver, such as the etcd server, must execute. {@link
 * dev.skew.world.raft.Ready} batches the effects of several steps. Each protocol rule has its own
 * file (election, lease, proposals, replication, reads, snapshots, membership, transfer).
 *
 * <p>Imports kernel, topology and network (for {@code WireMessage}). Must not import actors, disks,
 * clocks or anything that performs an effect.
 */
@NullMarked
package dev.skew.world.raft;

import org.jspecify.annotations.NullMarked;
