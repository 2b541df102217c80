package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.ACTIVE_PEERS;
import static dev.skew.rehearse.incident.metrics.MetricNames.COMMANDS;
import static dev.skew.rehearse.incident.metrics.MetricNames.COMMITTED;
import static dev.skew.rehearse.incident.metrics.MetricNames.COMPACTIONS;
import static dev.skew.rehearse.incident.metrics.MetricNames.CONNECTED;
import static dev.skew.rehearse.incident.metrics.MetricNames.COUNT;
import static dev.skew.rehearse.incident.metrics.MetricNames.DB_SIZE;
import static dev.skew.rehearse.incident.metrics.MetricNames.DOWN_ENDPOINTS;
import static dev.skew.rehearse.incident.metrics.MetricNames.HAS_LEADER;
import static dev.skew.rehearse.incident.metrics.MetricNames.HINTS;
import static dev.skew.rehearse.incident.metrics.MetricNames.IO_RUNNING;
import static dev.skew.rehearse.incident.metrics.MetricNames.IS_LEADER;
import static dev.skew.rehearse.incident.metrics.MetricNames.LAG;
import static dev.skew.rehearse.incident.metrics.MetricNames.LEADER_CHANGES;
import static dev.skew.rehearse.incident.metrics.MetricNames.MEMORY;
import static dev.skew.rehearse.incident.metrics.MetricNames.PROPOSALS_FAILED;
import static dev.skew.rehearse.incident.metrics.MetricNames.READ_ONLY;
import static dev.skew.rehearse.incident.metrics.MetricNames.RECEIVED;
import static dev.skew.rehearse.incident.metrics.MetricNames.REQUEST_LATENCY;
import static dev.skew.rehearse.incident.metrics.MetricNames.SQL_RUNNING;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A quantity of one node on which a recording and a simulation are compared.
 *
 * @param resolution the smallest range of values that matters; smaller differences are noise
 */
public record Signal(String name, String node, String unit, double resolution, Curve curve) {
  public static final String DISK_LATENCY = "disk latency";

  private static final double LATENCY_RESOLUTION = 0.02;

  static List<Signal> of(ServerInventory inventory, ToDoubleFunction<ServerRole> loadFactor) {
    List<Signal> signals = new ArrayList<>();
    for (RecordedServer each : inventory.servers()) {
      Builder builder = new Builder(each, loadFactor.applyAsDouble(each.role()), signals);
      builder.add("up", "", 1, each.availability());
      switch (each.role()) {
        case ETCD -> builder.etcd(inventory.peers(each));
        case MYSQL -> builder.mysql();
        case STORE -> builder.store();
        case HOST -> {}
      }
      builder.host(inventory.isResampled());
    }
    return signals;
  }

  private record Builder(RecordedServer server, double loadFactor, List<Signal> signals) {
    void etcd(List<RecordedServer> peers) {
      RecordedTarget target = server.target();
      add("has leader", "", 1, target.max(HAS_LEADER));
      add("is leader", "", 1, target.max(IS_LEADER));
      add("connected peers", "", 1, target.sum(ACTIVE_PEERS));
      rate("committed proposals", target.max(COMMITTED));
      rate("failed proposals", target.sum(PROPOSALS_FAILED));
      add("leader changes", "", 4, target.max(LEADER_CHANGES).increases(server.intervalMillis()));
      growth("database growth", target.max(DB_SIZE), 1e8);
      for (RecordedServer peer : peers) {
        // The phase of probes differs between runs, so a value holds until the next probe.
        Curve probes = server.roundTrip(peer);
        add(
            "round trip to " + peer.name(),
            "s",
            LATENCY_RESOLUTION,
            target.scrapes().compute(time -> probes.at(time, 30_000)));
      }
    }

    void mysql() {
      RecordedTarget target = server.target();
      add("read-only", "", 1, target.max(READ_ONLY));
      add("replication lag", "s", 5, target.max(LAG));
      add("IO thread running", "", 1, target.max(IO_RUNNING));
      add("SQL thread running", "", 1, target.max(SQL_RUNNING));
      add(
          "receiving from source",
          "",
          1,
          target.max(RECEIVED).changes(server.intervalMillis()).map(change -> change == 0 ? 0 : 1));
      rate("write statements", server.writeStatements());
      rate("selects", target.sum(COMMANDS, "command", "select"));
      growth("connection growth", target.max(CONNECTED), 100);
    }

    void store() {
      RecordedTarget target = server.target();
      add("peers down", "", 1, target.max(DOWN_ENDPOINTS));
      add("coordinator latency", "s", LATENCY_RESOLUTION, server.coordinatorLatency());
      rate("requests", target.sum(REQUEST_LATENCY + COUNT, "clientrequest", "Read", "Write"));
      rate("hints", target.sum(HINTS));
      growth("pending compaction growth", target.max(COMPACTIONS), 20);
    }

    void host(boolean isResampled) {
      RecordedTarget host = server.host();
      add(DISK_LATENCY, "s", LATENCY_RESOLUTION, server.diskLatency());
      add(
          "clock offset",
          "s",
          isResampled ? host.intervalMillis() / 250.0 : 1,
          server.clockOffset());
      add("TCP retransmission ratio", "", 0.05, server.retransmissions());
      Curve memory = host.max(MEMORY);
      add("available memory, relative", "", 1, memory.map(bytes -> bytes / memory.value(0)));
    }

    /** The resolution covers the random variation in the number of arrivals per scrape. */
    private void rate(String name, Curve counter) {
      Curve rates = counter.rates(server.intervalMillis()).map(rate -> rate * loadFactor);
      double events = Math.max(1, rates.isEmpty() ? 0 : rates.median()) * loadFactor;
      add(name, "/s", 10 * Math.sqrt(1000 * events / server.intervalMillis()), rates);
    }

    private void growth(String name, Curve gauge, double resolution) {
      add(name, "", resolution, gauge.map(value -> value - gauge.value(0)));
    }

    void add(String name, String unit, double resolution, Curve curve) {
      if (!curve.isEmpty()) {
        signals.add(new Signal(name, server.name(), unit, resolution, curve));
      }
    }
  }
}
