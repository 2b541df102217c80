package dev.skew.system.host.exporter;

import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.NetworkInterface;
import dev.skew.world.host.OperatingSystem;

/** The network interface, TCP and connection tracking. */
final class NetworkCollector {

  static final MetricGroup ALL = new MetricGroup();
  private static final Metric UP = ALL.gauge("node_network_up", "Whether the interface is up.");
  private static final Metric RECEIVE_BYTES =
      ALL.counter("node_network_receive_bytes_total", "Bytes received.");
  private static final Metric RECEIVE_PACKETS =
      ALL.counter("node_network_receive_packets_total", "Packets received.");
  private static final Metric RECEIVE_ERRORS =
      ALL.counter("node_network_receive_errs_total", "Damaged frames received.");
  private static final Metric RECEIVE_DROPS =
      ALL.counter(
          "node_network_receive_drop_total",
          "Packets dropped because the server's queue was full.");
  private static final Metric TRANSMIT_BYTES =
      ALL.counter("node_network_transmit_bytes_total", "Bytes sent.");
  private static final Metric TRANSMIT_PACKETS =
      ALL.counter("node_network_transmit_packets_total", "Packets sent.");
  private static final Metric TRANSMIT_ERRORS =
      ALL.counter("node_network_transmit_errs_total", "Frames that could not be sent.");
  private static final Metric TRANSMIT_DROPS =
      ALL.counter(
          "node_network_transmit_drop_total", "Packets dropped because the link's queue was full.");
  private static final Metric IN_SEGMENTS =
      ALL.untyped("node_netstat_Tcp_InSegs", "TCP segments received.");
  private static final Metric OUT_SEGMENTS =
      ALL.untyped("node_netstat_Tcp_OutSegs", "TCP segments sent, without retransmissions.");
  private static final Metric RETRANSMITTED =
      ALL.untyped("node_netstat_Tcp_RetransSegs", "TCP segments retransmitted.");
  private static final Metric IN_ERRORS =
      ALL.untyped("node_netstat_Tcp_InErrs", "TCP segments with a wrong checksum.");
  private static final Metric ESTABLISHED =
      ALL.untyped("node_netstat_Tcp_CurrEstab", "Established TCP connections.");
  private static final Metric IN_USE = ALL.gauge("node_sockstat_TCP_inuse", "TCP sockets in use.");
  private static final Metric TIME_WAIT =
      ALL.gauge("node_sockstat_TCP_tw", "TCP sockets in TIME_WAIT.");
  private static final Metric TRACKED =
      ALL.gauge("node_nf_conntrack_entries", "Entries in the connection tracking table.");
  private static final Metric MAX_TRACKED =
      ALL.gauge("node_nf_conntrack_entries_limit", "Size of the connection tracking table.");

  private static final Labels DEVICE = Labels.of("device", "eth0");

  /** TIME_WAIT lasts half as long as the tracking of a closed connection. */
  private static final int TRACKED_PER_TIME_WAIT = 2;

  private NetworkCollector() {}

  static void collect(OperatingSystem host, MetricWriter page) {
    NetworkInterface nic = host.network();
    NetworkCounters counters = nic.counters();
    page.flag(UP, DEVICE, true);
    page.count(RECEIVE_BYTES, DEVICE, counters.receivedBytes());
    page.count(RECEIVE_PACKETS, DEVICE, counters.receivedPackets());
    page.count(RECEIVE_ERRORS, DEVICE, nic.receiveErrors());
    page.count(RECEIVE_DROPS, DEVICE, counters.receiveDrops());
    page.count(TRANSMIT_BYTES, DEVICE, counters.sentBytes());
    page.count(TRANSMIT_PACKETS, DEVICE, counters.sentPackets());
    page.count(TRANSMIT_ERRORS, DEVICE, nic.sendErrors());
    page.count(TRANSMIT_DROPS, DEVICE, counters.sendDrops());
    page.count(IN_SEGMENTS, counters.receivedPackets());
    page.count(OUT_SEGMENTS, counters.sentPackets() - counters.retransmissions());
    page.count(RETRANSMITTED, counters.retransmissions());
    page.count(IN_ERRORS, counters.checksumErrors());
    int connections = host.server().usage().connections();
    page.count(ESTABLISHED, connections);
    page.count(IN_USE, connections + (host.server().isUp() ? 1 : 0)); // with the listening socket
    page.count(TIME_WAIT, nic.closedConnections() / TRACKED_PER_TIME_WAIT);
    page.count(TRACKED, host.trackedConnections());
    page.count(MAX_TRACKED, host.spec().maxConnections());
  }
}
