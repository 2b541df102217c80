package dev.skew.history;

import dev.skew.history.load.HistorySource;
import dev.skew.kernel.text.Problems;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusFiles;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.pager.AlertSteps;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.runs.job.JobObserver;
import java.util.Optional;

/** Follows the {@code alert_relabel_configs} that the source of a history reports. */
final class ServerRelabeling {

  private ServerRelabeling() {}

  /** A routing that has its own steps keeps them. */
  static Routing addTo(Routing routing, HistorySource source, JobObserver observer) {
    UnsentRules unsent = routing.unsent();
    if (!(source instanceof HistorySource.Server server) || !unsent.relabeling().isEmpty()) {
      return routing;
    }
    Optional<AlertSteps> steps = stepsOf(server.client());
    if (steps.isEmpty()) {
      observer.warn(
          "the notifications ignore the server's alert_relabel_configs, which Skew cannot follow");
      return routing;
    }
    return routing.withUnsent(new UnsentRules(unsent.entries(), unsent.undecided(), steps.get()));
  }

  private static Optional<AlertSteps> stepsOf(PrometheusClient client) {
    Origin origin = Origin.measured(client.endpoint().toString());
    Problems ignored = new Problems(origin.source());
    return client
        .configuration()
        .flatMap(data -> ConfigFile.reported(data.path("yaml").asText(), origin, ignored))
        .map(config -> PrometheusFiles.alerting(config).steps())
        .orElse(Optional.of(AlertSteps.NONE));
  }
}
