package dev.skew.rehearse.shell.monitoring;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.HttpService.Request;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.UnitProcess;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The simulated HTTP endpoints, as seen by a client on one host. */
record Web(ToolSpec.Session session, @Nullable NodeId client) {

  static final String PROMETHEUS = "prometheus";
  static final String ALERTMANAGER = "alertmanager";

  private static final Map<String, Integer> PORTS = Map.of(PROMETHEUS, 9090, ALERTMANAGER, 9093);

  /** The ports of sshd and the kubelet. */
  private static final Set<Integer> HOST_PORTS = Set.of(22, 10250);

  private static final List<HttpService> SERVICES =
      ToolSpec.toolboxes().stream().flatMap(each -> each.httpServices().stream()).toList();

  /** The result of opening a connection. */
  enum Connection {
    OPEN,
    UNKNOWN_HOST,
    REFUSED,
    SILENT,
    /** The kernel accepts it for a stopped process. */
    UNANSWERED
  }

  /** Prometheus and Alertmanager run on the bastion, and have their own names everywhere. */
  Optional<String> monitor(Url url) {
    return Stream.of(PROMETHEUS, ALERTMANAGER)
        .filter(name -> url.host().equals(name) || (url.isLoopback() && client == null))
        .filter(name -> Integer.valueOf(url.port()).equals(PORTS.get(name)))
        .findFirst();
  }

  Optional<Machine> machine(Url url) {
    return url.isLoopback()
        ? Optional.ofNullable(client).map(session.hosts()::machine)
        : session.hosts().named(url.host());
  }

  Connection connect(Url url) {
    if (monitor(url).isPresent()) {
      return Connection.OPEN;
    }

    Machine machine = machine(url).orElse(null);
    if (machine == null) {
      if (url.isLoopback() || PORTS.containsKey(url.host())) {
        return Connection.REFUSED;
      }
      return url.host().matches("[\\d.]+") ? Connection.SILENT : Connection.UNKNOWN_HOST;
    }
    NodeId from = url.isLoopback() ? machine.id() : client;
    Hosts.Reach reach = session.hosts().reach(from, machine.id(), url.port());
    if (reach == Hosts.Reach.SILENT) {
      return Connection.SILENT;
    }
    Map<String, List<UnitProcess>> units =
        ToolProvider.of(machine).units(session.hosts(), machine.id());
    Optional<UnitProcess> listener =
        units.values().stream()
            .flatMap(List::stream)
            .filter(each -> each.ports().contains(url.port()))
            .findFirst();
    if (listener.filter(each -> each.state() == UnitProcess.State.STOPPED).isPresent()) {
      return Connection.UNANSWERED;
    }
    boolean isServing = units.isEmpty() ? reach == Hosts.Reach.ANSWERS : listener.isPresent();
    boolean isListening = service(url).isPresent() ? isServing : metrics(url).isPresent();
    return isListening ? Connection.OPEN : Connection.REFUSED;
  }

  /** Whether a real server would listen on the port with a protocol that is not simulated. */
  boolean isOtherProtocol(Url url) {
    return machine(url)
            .filter(each -> ScrapeJob.ofRole(each.role()).get(0).port() != url.port())
            .isPresent()
        && (HOST_PORTS.contains(url.port())
            || Plugins.of(ToolProvider.class).stream()
                .anyMatch(each -> each.unsupportedPorts().contains(url.port())))
        && metrics(url).isEmpty();
  }

  /** Only paths between two nodes have a simulated latency. */
  long roundTripNanos(Url url) {
    NodeId to = machine(url).map(Machine::id).orElse(null);
    return client == null || to == null || to.equals(client)
        ? 0
        : session.hosts().premises().echoNanos(client, to).orElse(0);
  }

  Optional<HttpService.Certificate> certificate(Url url) {
    return machine(url)
        .flatMap(machine -> service(url).flatMap(each -> each.certificate(session, machine.id())))
        .or(() -> session.hosts().site(url.host()).flatMap(PublicHosts.Site::certificate));
  }

  /** Continues with the response on an open connection; empty if the path is not simulated. */
  Turn request(Url url, String method, String body, Function<Optional<Response>, Turn> then) {
    if (url.path().equals("/metrics") && monitor(url).isEmpty()) {
      return then.apply(
          metrics(url)
              .map(page -> new Response(200, "text/plain; version=0.0.4; charset=utf-8", page)));
    }
    if (monitor(url).isPresent() && url.path().matches("/-/(?:healthy|ready)")) {
      String state = url.path().endsWith("ready") ? "Ready" : "Healthy";
      boolean isPrometheus = monitor(url).get().equals(PROMETHEUS);
      return then.apply(
          Optional.of(
              Response.text(200, isPrometheus ? "Prometheus Server is " + state + ".\n" : "OK")));
    }
    NodeId node = machine(url).map(Machine::id).orElse(null);
    Request request =
        new Request(node, method, url.path(), Url.parameters(body + "&" + url.query()), body);
    return service(url)
        .map(service -> service.exchange(session, request, then))
        .orElseGet(() -> then.apply(Optional.empty()));
  }

  private Optional<String> metrics(Url url) {
    return machine(url)
        .flatMap(each -> session.monitoring().exporterPage(each.id().name() + ":" + url.port()));
  }

  private Optional<HttpService> service(Url url) {
    return monitor(url).isPresent()
        ? monitor(url).flatMap(Web::service)
        : machine(url)
            .flatMap(each -> service(each.role()))
            .filter(
                each ->
                    each.port().orElse(ScrapeJob.ofRole(each.name()).get(0).port()) == url.port());
  }

  private static Optional<HttpService> service(String name) {
    return SERVICES.stream().filter(each -> each.name().equals(name)).findFirst();
  }
}
