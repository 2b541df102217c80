package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.source.DefaultBuckets;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is known about the series that a server does not compute itself. */
public interface SeriesLookup {
  /**
   * The labels assumed for the series of an unknown source. Exporters and service discovery often
   * set these labels.
   */
  PartialLabels ANY_SERIES =
      PartialLabels.ANY.withUnknown(
          List.of(
              "app",
              "application",
              "cluster",
              "component",
              "container",
              "env",
              "environment",
              "host",
              "instance",
              "job",
              "name",
              "namespace",
              "node",
              "pod",
              "region",
              "service"));

  Fact WILL_APPEAR =
      Origin.ASSUMED.says("a series that the server has not seen yet appears with its first event");

  SeriesLookup WITHOUT_SERVER =
      new SeriesLookup() {
        @Override
        public Presence find(VectorSelector selector) {
          return Presence.of(Conclusion.unknown(Doubt.NO_SERVER));
        }

        @Override
        public List<PartialLabels> labelsOf(VectorSelector selector) {
          return List.of(ANY_SERIES);
        }
      };

  /**
   * The labels of {@link #ANY_SERIES}, without the server's external labels. A team sets an
   * external label because its series lack that label.
   */
  static PartialLabels anySeriesOf(PrometheusServer server) {
    Set<String> names = ANY_SERIES.names();
    names.removeAll(server.alerting().externalLabels().names());
    return PartialLabels.ANY.withUnknown(names);
  }

  Presence find(VectorSelector selector);

  /**
   * Looks up a name that has the form of a recorded metric, but that no known rule records. Only a
   * running server can settle that.
   */
  default Presence findUnrecorded(VectorSelector selector, Presence fromRules) {
    return fromRules;
  }

  /** Looks up series that the recording rules of their metric do not seem to write. */
  default Presence findRecorded(VectorSelector selector, Presence fromRules) {
    return fromRules;
  }

  /**
   * The label sets of the selected series; at least one. An open set is assumed to lack the labels
   * that it does not mention.
   */
  List<PartialLabels> labelsOf(VectorSelector selector);

  /** The buckets of the selected histogram, if they are known to be a library's default. */
  default Optional<DefaultBuckets> bucketsOf(VectorSelector selector) {
    return Optional.empty();
  }
}
