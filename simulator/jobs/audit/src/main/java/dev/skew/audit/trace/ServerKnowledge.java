package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.source.SourceCode;
import java.util.List;

/** What is known about each server, from the files alone or also from its API. */
public interface ServerKnowledge {
  RuleLoading rulesOf(PrometheusServer server);

  SeriesLookup seriesOf(PrometheusServer server);

  List<Alertmanager> alertmanagersOf(PrometheusServer server);

  /** What is known from the files alone. */
  record OfFiles(Wiring wiring, SourceCode code) implements ServerKnowledge {
    @Override
    public RuleLoading rulesOf(PrometheusServer server) {
      return server.rules();
    }

    @Override
    public SeriesLookup seriesOf(PrometheusServer server) {
      return new ScrapedSeries(server, wiring, code);
    }

    @Override
    public List<Alertmanager> alertmanagersOf(PrometheusServer server) {
      return wiring.alertmanagersOf(server);
    }
  }
}
