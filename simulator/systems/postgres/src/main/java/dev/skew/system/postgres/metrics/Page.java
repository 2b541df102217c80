package dev.skew.system.postgres.metrics;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.monitor.ScrapeResponses;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.node.NodeHandle;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics page of one program on a database host, in one version. */
interface Page {
  /** The preset that chooses it. */
  String version();

  ScrapeAnswer respond(NodeHandle host);

  Exporter exporter(Cluster.Host host, MachineClock clock);

  /** All that it can export. */
  Stream<Labels> exampleSeries();

  /** The programs of a host, unless they are down. */
  static Optional<DatabaseHost> programs(NodeHandle host) {
    return host.process() instanceof DatabaseHost programs
        ? Optional.of(programs)
        : Optional.empty();
  }

  /** A sidecar answers without its server. It has no timeout, so it waits for a paused one. */
  static ScrapeAnswer ofSidecar(NodeHandle host) {
    return host.isPaused() ? ScrapeAnswer.SILENCE : ScrapeResponses.ofMachine(host);
  }
}
