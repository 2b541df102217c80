package dev.skew.monitoring.ruler;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;

/**
 * What answers the queries of a ruler.
 *
 * @param servers the Prometheus servers whose series it has
 * @param isComplete whether it has only their series
 * @param isQueried whether it evaluates the queries as PromQL, with the assumptions behind {@code
 *     servers}
 * @param isVictoria whether it is known to be VictoriaMetrics
 * @param endpoint its address, if the files state it
 */
public record DataSource(
    List<PrometheusServer> servers,
    boolean isComplete,
    Conclusion isQueried,
    boolean isVictoria,
    Optional<Target> endpoint) {
  DataSource(List<PrometheusServer> servers, boolean isComplete, Conclusion isQueried) {
    this(servers, isComplete, isQueried, /* isVictoria= */ false, Optional.empty());
  }

  /** One whose series the files do not show. */
  public static final DataSource OUTSIDE = new DataSource(List.of(), false, Conclusion.YES);

  /** A data source for logs, or for another query language. */
  public static DataSource foreign(Fact evidence) {
    return new DataSource(List.of(), false, Conclusion.unknown(Doubt.OTHER_RULER, evidence));
  }

  DataSource reachedAt(Address address, Origin place) {
    Target target = Target.at(Optional.of(address), place);
    return new DataSource(servers, isComplete, isQueried, isVictoria, Optional.of(target));
  }
}
