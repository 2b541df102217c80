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
 * <p>TCP turns packet loss into delay, and the length of that delay decides whether a heartbeat or
 * a request times out. {@code LossRecovery} therefore follows Linux. A segment counts as lost once
 * a later one is acknowledged and a reordering window has passed (RACK). If nothing follows it, a
 * tail loss probe provokes an acknowledgment. The last resort is the retransmission timer, which
 * waits at least 200 ms and doubles each time. Later messages of the connection wait behind the
 * lost one, so a single loss can stall a stream for many round trips.
 *
 * <p>An event for each packet, acknowledgment and timer would be too slow for long runs. A link
 * decides the fate of a packet when it is sent, so {@code TcpFlow} knows at once whether the packet
 * and its acknowledgment will arrive in time. If so, it schedules only the delivery. Otherwise it
 * schedules the outstanding acknowledgments, and simulates every event until all data is
 * acknowledged.
 *
 * <p>Imports only kernel and topology, and no Pekko.
 */
@NullMarked
package dev.skew.world.network;

import org.jspecify.annotations.NullMarked;
