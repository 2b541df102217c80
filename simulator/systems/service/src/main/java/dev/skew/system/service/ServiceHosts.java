package dev.skew.system.service;

import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Applications;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Peer;
import dev.skew.rehearse.shell.PublicHosts.Site;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.application.Application;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.NameResolution;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The names of the sites, providers, data stores and services outside pods, for the shell. */
record ServiceHosts(
    ServiceDeployment services, Cluster cluster, ManualClient client, StatusPages pages)
    implements Applications {

  @Override
  public Optional<NameResolution.Failure> lookupFailure(String service) {
    return Optional.ofNullable(
        services.current().application().conditions().lookupFailures().get(service));
  }

  @Override
  public Optional<Peer> peer(Hosts hosts, String name) {
    return site(name).or(() -> pages.peer(name)).or(() -> machines(hosts, name));
  }

  @Override
  public List<Endpoint> endpointsOf(String host) {
    Application application = services.current().application();
    return Optional.ofNullable(services.sites().ingresses().get(host))
        .flatMap(name -> ((Kind.Ingress) application.kindOf(name)).routeOf("/"))
        .map(route -> application.endpointsOf(route.to()))
        .orElse(List.of());
  }

  private Optional<Peer> site(String name) {
    for (Map.Entry<String, String> each : services.sites().ingresses().entrySet()) {
      Site site = services.site(each.getKey()).orElseThrow();
      if (name.equals(each.getKey()) || name.equals(site.address())) {
        List<NodeId> instances = servingInstances(each.getValue());
        return Optional.of(
            new Peer(
                each.getKey(),
                List.of(site.address()),
                name.equals(site.address()) ? Optional.empty() : site.lookupFailure(),
                port -> port == 80 || port == 443 ? instances : List.of(),
                /* isPublic= */ true,
                Optional.empty()));
      }
    }
    return Optional.empty();
  }

  /** The ready pods of an ingress or, if it runs on machines, those that are up. */
  private List<NodeId> servingInstances(String ingress) {
    List<NodeId> readyPods = services.pods().endpoints(ingress);
    return readyPods != null
        ? readyPods
        : services.instancesOf(ingress).stream().filter(cluster::isUp).toList();
  }

  private Optional<Peer> machines(Hosts hosts, String name) {
    List<ComposeFacts.Container> containers = hosts.premises().containersNamed(name);
    List<NodeId> nodes =
        containers.isEmpty()
            ? machinesNamed(name)
            : containers.stream().map(ComposeFacts.Container::node).toList();
    String component = containers.isEmpty() ? name : containers.get(0).service().component();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Peer.internal(
                name,
                nodes.stream().map(Hosts::address).toList(),
                lookupFailure(component),
                port -> nodes.stream().filter(node -> listens(hosts, node, port)).toList()));
  }

  /**
   * The name of a service or a data store stands for all its machines, and that of an instance for
   * one.
   */
  private List<NodeId> machinesNamed(String name) {
    String service = new ServiceScope(services.configured()).hosts().get(name);
    if (service == null) {
      return cluster.withRole(ServiceSystem.ROLE).stream()
          .filter(node -> node.name().equals(name))
          .toList();
    }
    boolean isDataStore = services.configured().instancesOf(service).isEmpty();
    if (isDataStore) {
      return cluster.withRole(service);
    }
    // The system that runs pods resolves their names.
    return services.pods().has(service) ? List.of() : services.instancesOf(service);
  }

  /** Returns false if the machine refuses a connection to the port. */
  private static boolean listens(Hosts hosts, NodeId node, int port) {
    Hosts.Reach reach = hosts.reach(null, node, port);
    if (reach == Hosts.Reach.SILENT) {
      return true; // A machine that is off refuses nothing, so the connection times out.
    }
    // A server has a port of the simulation, and stands for one that listens on the team's port.
    if (hosts.premises().compose().hasPort(node.kind(), port)) {
      return reach == Hosts.Reach.ANSWERS;
    }
    ToolProvider system = ToolProvider.of(hosts.machine(node));
    var units = system.units(hosts, node).values();
    if (!units.isEmpty()) {
      return units.stream().flatMap(List::stream).anyMatch(each -> each.ports().contains(port));
    }
    // The ports of an external provider are not simulated, so all are open.
    return reach == Hosts.Reach.ANSWERS
        && (hosts.premises().isExternal(node)
            || system.listenPorts().contains(port)
            || hosts.premises().clientPort(node).equals(Optional.of(port))
            || port == ScrapeJob.ofRole(hosts.machine(node).role()).get(0).port());
  }

  @Override
  public Turn send(Request request, Function<Reply, Turn> then) {
    String from = request.from() == null ? "" : request.from().name();
    ManualRequest command;
    try {
      command =
          new ManualRequest(
              request.to().name(),
              from,
              request.method() + " " + request.path(),
              request.timeout());
    } catch (IllegalArgumentException e) {
      return then.apply(
          new Reply(End.NOT_SENT, Response.text(0, String.valueOf(e.getMessage())), 0));
    }
    return Acts.of(ChaosLine.chaos(command), outcome -> then.apply(ManualResult.replyOf(outcome)));
  }
}
