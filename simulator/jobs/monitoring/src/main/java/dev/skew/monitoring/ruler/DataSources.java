package dev.skew.monitoring.ruler;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Hosts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the URL of a data source to the servers of a repository.
 *
 * @param servers all that scrape
 * @param stores the databases to which agents send their series
 */
public record DataSources(
    Hosts hosts, ClusterObjects cluster, List<PrometheusServer> servers, List<Store> stores) {
  private static final Fact IS_NEAREST =
      Origin.ASSUMED.says(
          "a data source whose address Skew cannot follow has the series that the nearest server in these files scrapes");

  /** A database of VictoriaMetrics, and the servers that fill it. */
  public record Store(Origin origin, Predicate<Address> isAt, List<PrometheusServer> writers) {}

  /** Adds agents, and the databases that they fill. */
  public DataSources with(List<PrometheusServer> agents, List<Store> databases) {
    return new DataSources(
        hosts,
        cluster,
        Stream.concat(servers.stream(), agents.stream()).toList(),
        Stream.concat(stores.stream(), databases.stream()).toList());
  }

  /**
   * The data source at a URL, which is empty if it is not known.
   *
   * @param client chooses between the servers that have the same name in several environments
   */
  public DataSource at(String url, Origin place, Origin client) {
    return Address.parse(url)
        .map(
            address ->
                store(address, client)
                    .or(() -> server(address, client))
                    .orElseGet(() -> presumed(client))
                    .reachedAt(address, place))
        .orElseGet(() -> presumed(client));
  }

  private Optional<DataSource> store(Address address, Origin client) {
    List<Store> named = stores.stream().filter(each -> each.isAt.test(address)).toList();
    return FileNames.nearest(client.source(), named, each -> each.origin.source()).stream()
        .findFirst()
        .map(store -> new DataSource(store.writers, true, Conclusion.YES, true, Optional.empty()));
  }

  private Optional<DataSource> server(Address address, Origin client) {
    List<PrometheusServer> named =
        servers.stream()
            .filter(
                each ->
                    each.container().filter(container -> leadsTo(address, container)).isPresent())
            .toList();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(new DataSource(nearest(named, client), true, Conclusion.YES));
  }

  /**
   * Whether an address names a service of Compose, or a Service in front of the container's pod.
   */
  public boolean leadsTo(Address address, Container container) {
    if (container.workload().isEmpty()) {
      return hosts.resolve(address.host()).contains(container);
    }
    return cluster.namedLike(address.host()).stream()
        .filter(Manifest::isService)
        .anyMatch(service -> cluster.workloadsOf(service).contains(container.workload().get()));
  }

  private DataSource presumed(Origin client) {
    List<PrometheusServer> scraping =
        servers.stream()
            .filter(each -> each.origin().isInFile() && !each.jobs().isEmpty())
            .toList();
    return scraping.isEmpty()
        ? DataSource.OUTSIDE
        : new DataSource(nearest(scraping, client), false, Conclusion.yes(IS_NEAREST));
  }

  private static List<PrometheusServer> nearest(List<PrometheusServer> candidates, Origin client) {
    return FileNames.nearest(
        client.source(),
        candidates,
        each -> each.container().map(Container::origin).orElse(each.origin()).source());
  }
}
