package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.MEMORY;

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
      Builder builder = new Builder(each, inventory, loadFactor.applyAsDouble(each.role()));
      builder.add("up", "", 1, each.availability());
      each.role().spec().signals.accept(builder);
      builder.host();
      signals.addAll(builder.signals);
    }
    return signals;
  }

  /** Collects the signals of one server, and ignores those without samples. */
  public static final class Builder {
    private final RecordedServer server;
    private final ServerInventory inventory;
    private final double loadFactor;
    private final List<Signal> signals = new ArrayList<>();

    private Builder(RecordedServer server, ServerInventory inventory, double loadFactor) {
      this.server = server;
      this.inventory = inventory;
      this.loadFactor = loadFactor;
    }

    public RecordedServer server() {
      return server;
    }

    public List<RecordedServer> peers() {
      return inventory.peers(server);
    }

    private void host() {
      RecordedTarget host = server.host();
      latency(DISK_LATENCY, server.diskLatency());
      double clockResolution = inventory.isResampled() ? host.intervalMillis() / 250.0 : 1;
      add("clock offset", "s", clockResolution, server.clockOffset());
      add("TCP retransmission ratio", "", 0.05, server.retransmissions());
      Curve memory = host.max(MEMORY);
      add("available memory, relative", "", 1, memory.map(bytes -> bytes / memory.value(0)));
    }

    public void latency(String name, Curve seconds) {
      add(name, "s", LATENCY_RESOLUTION, seconds);
    }

    /**
     * A rate that follows the load. The resolution covers the random variation in the number of
     * arrivals per scrape.
     */
    public void rate(String name, Curve counter) {
      Curve rates = counter.rates(server.intervalMillis()).map(rate -> rate * loadFactor);
      double events = Math.max(1, rates.isEmpty() ? 0 : rates.median()) * loadFactor;
      add(name, "/s", 10 * Math.sqrt(1000 * events / server.intervalMillis()), rates);
    }

    /** The change of a gauge since its first sample. */
    public void growth(String name, Curve gauge, double resolution) {
      add(name, "", resolution, gauge.map(value -> value - gauge.value(0)));
    }

    public void add(String name, String unit, double resolution, Curve curve) {
      if (!curve.isEmpty()) {
        signals.add(new Signal(name, server.name(), unit, resolution, curve));
      }
    }
  }
}
