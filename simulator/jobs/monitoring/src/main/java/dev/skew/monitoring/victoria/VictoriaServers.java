package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.operator.Monitor;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.routing.Alertmanagers;
import dev.skew.monitoring.ruler.DataSources;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import java.util.ArrayList;
import java.util.List;

/**
 * The agents and rulers of VictoriaMetrics in a repository, whether its operator or a container
 * runs them.
 *
 * @param servers the agents, and then the rulers
 * @param sources what a ruler can query, including the Prometheus servers of the repository
 * @param objections the objections to the operator's resources
 */
public record VictoriaServers(
    List<PrometheusServer> servers,
    List<Monitor> monitors,
    List<Unselected> unselected,
    DataSources sources,
    List<Objection> objections) {
  /**
   * Compiles the agents, and the rulers on top of them.
   *
   * @param others the servers that are no part of VictoriaMetrics, which vmalert can query too
   */
  public static VictoriaServers read(
      Deployment deployment,
      KubernetesDiscovery discovery,
      DataSources others,
      Alertmanagers alertmanagers) {
    Selection selection = new Selection(deployment);
    List<Objection> objections = new ArrayList<>();
    OperatedAgents operated = new OperatedAgents(deployment, selection, discovery, objections);
    ContainerAgents contained = new ContainerAgents(deployment, discovery);
    DataSources sources =
        others
            .with(operated.servers(), operated.stores())
            .with(contained.servers(), contained.stores(others));
    OperatedRouting routing = new OperatedRouting(deployment, selection, alertmanagers, objections);

    List<PrometheusServer> servers = new ArrayList<>(operated.servers());
    servers.addAll(contained.servers());
    servers.addAll(new OperatedRulers(selection, sources, routing, objections).compile());
    deployment.containers().stream()
        .filter(each -> each.program().equals("vmalert"))
        .forEach(each -> servers.add(new ContainerRuler(each).server(sources, alertmanagers)));

    return new VictoriaServers(
        servers, operated.monitors(), routing.unselected(), sources, objections);
  }
}
