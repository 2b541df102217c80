/**
 * Raft as implemented by etcd-io/raft (in etcd 3.4 and 3.5), written as pure steps. {@link
 * dev.skew.world.raft.RaftCore} takes a {@link dev.skew.world.raft.RaftState} and a {@link
 * dev.skew.world.raft.RaftInput}, and returns the next state and the {@link
 * dev.skew.world.raft.RaftEffect}s that a driver, such as the etcd server, must execute. {@link
 * dev.skew.world.raft.Ready} batches the effects of several steps. Each protocol rule has its own
 * file (election, lease, proposals, replication, reads, snapshots, membership, transfer).
 *
 * <p>A follower that hears from no leader for its election timeout campaigns in a new term, and
 * leads if a majority votes for it. Each member votes once per term, and only for a log at least as
 * up to date as its own. The leader commits an entry of its own term once a majority has stored it.
 * Any two majorities overlap, so a term has at most one leader, and that leader has every committed
 * entry. With pre-vote, a member first asks whether it could win, so that an isolated one does not
 * raise the term and depose a working leader on its return.
 *
 * <p>That argument holds only if votes and entries are on disk before a member acknowledges them.
 * The steps therefore return writes and messages as ordered effects instead of performing them, and
 * a simulated crash can fall between any two. In comments, "paper" is Ongaro and Ousterhout, "In
 * Search of an Understandable Consensus Algorithm", 2014, and "thesis" is Ongaro's dissertation of
 * the same year.
 *
 * <p>Imports kernel, topology and network (for {@code WireMessage}). Must not import actors, disks,
 * clocks or anything that performs an effect.
 */
@NullMarked
package dev.skew.world.raft;

import org.jspecify.annotations.NullMarked;
