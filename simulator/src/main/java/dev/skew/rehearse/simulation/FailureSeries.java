package dev.skew.rehearse.simulation;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.meter.Histogram;
import dev.skew.world.node.MemberId;
import java.util.ArrayList;
import java.util.List;

/** The series that a target exports only after a failure, such as those of an error code. */
final class FailureSeries {

  private static final List<String> ERROR_CODES = List.of("500", "503", "504");

  private FailureSeries() {}

  /** The series of a job's targets, before target labels are added. */
  static List<Labels> of(ScrapeJob job, Scenario scenario, String node) {
    List<Labels> series = new ArrayList<>();
    switch (job) {
      case ETCD -> addPeers(series, scenario.topology().ofRole(Topology.Role.ETCD), node);
      case STORE -> {
        for (Topology.Node member : scenario.topology().ofRole(Topology.Role.STORE)) {
          series.add(Labels.of(Labels.NAME, "quarantined_node", "node", member.id().name()));
        }
      }
      case SERVICE -> {
        for (String code : ERROR_CODES) {
          addHistogram(
              series,
              "http_server_request_duration_seconds",
              Labels.of("http_response_status_code", code),
              scenario);
        }
      }
      case CLIENT -> {
        for (Workload workload : scenario.workloads()) {
          addHistogram(
              series,
              "http_client_request_duration_seconds",
              Labels.of(
                  "error_type",
                  "timeout",
                  "server_address",
                  ClientBuilder.destination(scenario, workload)),
              scenario);
        }
      }
      case NODE, MYSQL -> {}
    }
    return series;
  }

  private static void addPeers(List<Labels> series, List<Topology.Node> members, String node) {
    String self =
        members.stream()
            .map(Topology.Node::id)
            .filter(id -> id.name().equals(node))
            .map(MemberId::of)
            .findFirst()
            .orElse("");
    for (Topology.Node member : members) {
      String peer = MemberId.of(member.id());
      if (!peer.equals(self)) {
        // Followers exchange messages only during an election.
        series.add(Labels.of(Labels.NAME, "etcd_network_peer_sent_bytes_total", "To", peer));
        series.add(Labels.of(Labels.NAME, "etcd_network_peer_received_bytes_total", "From", peer));
        series.add(Labels.of(Labels.NAME, "etcd_network_peer_sent_failures_total", "To", peer));
        series.add(
            Labels.of(
                Labels.NAME,
                "etcd_network_disconnected_peers_total",
                "Local",
                self,
                "Remote",
                peer));
      }
    }
  }

  private static void addHistogram(
      List<Labels> series, String name, Labels labels, Scenario scenario) {
    Labels bucket = labels.with(Labels.NAME, name + "_bucket");
    for (double bound : Histogram.ofRequests().upperBounds()) {
      series.add(
          bucket.with(
              "le",
              scenario.monitoring().mode() == Mode.V3
                  ? FloatText.bound(bound)
                  : FloatText.general(bound)));
    }
    series.add(bucket.with("le", "+Inf"));
    series.add(labels.with(Labels.NAME, name + "_sum"));
    series.add(labels.with(Labels.NAME, name + "_count"));
  }
}
