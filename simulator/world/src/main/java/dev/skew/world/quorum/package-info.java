/**
 * A leaderless quorum store after Amazon's Dynamo (DeCandia et al. 2007), following Cassandra 4 and
 * Riak KV 2 where the paper gives no details.
 *
 * <p>{@link dev.skew.world.quorum.StoreNode} is one node, configured by {@link
 * dev.skew.world.quorum.StoreSettings}. It turns each {@link dev.skew.world.quorum.StoreInput} into
 * a list of {@link dev.skew.world.quorum.StoreEffect}. Nodes exchange {@link
 * dev.skew.world.quorum.StoreMessage}, accept {@link dev.skew.world.quorum.StoreOrder} from
 * operators and record {@link dev.skew.world.quorum.StoreEvent}. Exporters read {@link
 * dev.skew.world.quorum.StoreCounters} and {@link dev.skew.world.quorum.OpenConflict}. A {@code
 * place} is a node's position in the ring's member list.
 *
 * <p>A hash ring assigns each key to N replicas. A coordinator sends a write to all of them and
 * responds after W acknowledgments; a read waits for R. If R + W exceeds N, every read meets a
 * replica that has each acknowledged write, unless a sloppy quorum has let other nodes stand in. No
 * leader orders the writes, so replicas can disagree. A row either keeps the latest timestamp,
 * which lets a wrong clock discard a newer write, or keeps concurrent versions as siblings, or is a
 * CRDT that merges them. Hints, read repair and the comparison of Merkle trees carry a write to the
 * replicas that missed it.
 *
 * <p>Imports kernel, topology, clock, network and kv. Uses no Pekko, I/O or system clock.
 */
@NullMarked
package dev.skew.world.quorum;

import org.jspecify.annotations.NullMarked;
