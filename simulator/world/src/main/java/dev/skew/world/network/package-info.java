/**
 * The simulated network: links, transports and partitions.
 *
 * <p>{@link dev.skew.world.network.VirtualNetwork} carries every {@link
 * dev.skew.world.network.WireMessage} between the {@link dev.skew.world.network.Endpoint}s of a
 * run. A link is directed and has a tc-netem {@link dev.skew.world.network.LinkProfile}; faults add
 * further stages or a {@link dev.skew.world.network.Partition}. A {@link
 * dev.skew.world.network.Channel} uses datagrams or a model of Linux TCP, configured by {@link
 * dev.skew.world.network.StreamSettings}.
 *
 * <p>Imports only kernel and topology, and no Pekko.
 */
@NullMarked
package dev.skew.world.network;

import org.jspecify.annotations.NullMarked;
