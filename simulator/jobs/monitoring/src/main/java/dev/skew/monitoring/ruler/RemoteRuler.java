package dev.skew.monitoring.ruler;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules of a program that queries a data source and scrapes nothing itself.
 *
 * @param scope the rules that query this data source. A program is one server for each of its data
 *     sources.
 * @param alertmanagers the Alertmanagers that can get its alerts; at least one
 */
public record RemoteRuler(
    RuleLoading loading,
    Predicate<Rule> scope,
    DataSource source,
    List<Alertmanager> alertmanagers,
    Omission omission)
    implements RuleLoading {
  /** How a report describes rules that this kind of program does not load. */
  public record Omission(String message, String fix) {}

  public static Optional<RemoteRuler> of(PrometheusServer server) {
    return server.rules() instanceof RemoteRuler ruler ? Optional.of(ruler) : Optional.empty();
  }

  @Override
  public Optional<Conclusion> loads(RuleUnit unit) {
    return loading.loads(unit);
  }

  @Override
  public Conclusion loads(RuleUnit unit, Rule rule) {
    return loading.loads(unit, rule).and(source.isQueried());
  }

  @Override
  public RuleUnit asLoaded(RuleUnit unit) {
    return loading.asLoaded(unit);
  }

  public boolean evaluates(Rule rule) {
    return scope.test(rule);
  }

  /** The servers whose scraped and recorded series it sees. */
  public List<PrometheusServer> dataSources() {
    return source.servers();
  }

  /** Represents the ruler as a server that has the jobs of its data source. */
  public PrometheusServer toServer(
      Origin origin, PrometheusServer.Alerting alerting, Optional<Container> container) {
    List<PrometheusServer> servers = source.servers();
    return new PrometheusServer(
        origin,
        this,
        servers.stream().flatMap(each -> each.jobs().stream()).toList(),
        !source.isComplete() || servers.stream().anyMatch(PrometheusServer::hasUnknownJobs),
        servers.stream().flatMap(each -> each.otherSources().stream()).toList(),
        alerting,
        container,
        Optional.empty());
  }
}
