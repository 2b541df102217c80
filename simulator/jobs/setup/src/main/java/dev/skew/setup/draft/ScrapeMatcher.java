package dev.skew.setup.draft;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.Target;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the part of a draft that an address or a discovered workload stands for. */
record ScrapeMatcher(Inventory inventory, Nodes nodes, Wiring wiring) {
  private static final Pattern OTHER_HOST =
      Pattern.compile("(?<![\\w.-])(?!localhost)[a-z][\\w.-]*+:\\d|://(?!localhost)[a-z]");
  private static final List<String> DOCKER_HOST = List.of("host.docker.internal", "172.17.0.1");

  /** The deployed programs at a target, including those that the draft leaves out. */
  List<Component> componentsAt(Target target) {
    return target
        .workload()
        .map(this::componentsOf)
        .or(() -> target.address().map(each -> componentsAt(each.host(), each.port())))
        .orElse(List.of());
  }

  List<Component> componentsOf(Manifest object) {
    String namespace = wiring.overlays().namespaceOf(object).orElse("");
    return object.kind().equals("Service")
        ? inventory.resolve(object.name(), namespace)
        : named(object.name())
            .filter(
                each ->
                    namespace.isEmpty()
                        || each.namespace().isEmpty()
                        || each.namespace().equals(namespace))
            .toList();
  }

  List<Component> componentsAt(String host, String port) {
    List<Component> direct = inventory.resolve(host.toLowerCase(Locale.ROOT), "");
    if (!direct.isEmpty()) {
      return direct;
    }
    List<Container> containers =
        DOCKER_HOST.contains(host) ? publishing(port) : wiring.hosts().resolve(host);
    return containers.stream().map(Container::name).distinct().flatMap(this::named).toList();
  }

  /**
   * Whether the machines of a node stand for something that the inputs do not deploy, such as a
   * managed database. A store on the Docker host shares the machine of the deployment.
   */
  boolean isOutside(Node node) {
    Node server = node.shownAs().server();
    boolean isManaged =
        server.holdsData()
            && !inventory.components().contains(server.component)
            && Collections.disjoint(server.outsideHosts, DOCKER_HOST);
    return node.role() != Node.Role.EXTERNAL && (node.isAdded || node.standsForOthers || isManaged);
  }

  /** Whether the address of a target is that of a node which no component runs. */
  boolean isOnHostOf(Target target, Node node) {
    Node server = node.shownAs().server();
    return target
        .address()
        .map(each -> each.host().toLowerCase(Locale.ROOT))
        .filter(
            host ->
                server.outsideHosts.contains(host)
                    || nodes.find(OutsideHosts.nameOf(host)).equals(Optional.of(server)))
        .isPresent();
  }

  private List<Container> publishing(String port) {
    return wiring.containers().stream()
        .filter(
            each -> each.network().filter(network -> network.ports().containsKey(port)).isPresent())
        .toList();
  }

  private Stream<Component> named(String name) {
    return inventory.components().stream()
        .filter(each -> each.name().equals(name) || each.declaration().members().contains(name));
  }

  /** An ingress stands for its controller. */
  Optional<Node> nodeOf(List<Component> components) {
    Optional<Node> own =
        components.stream().flatMap(each -> nodes.find(each.name()).stream()).findFirst();
    return own.isEmpty() && components.stream().anyMatch(ScrapeMatcher::isController)
        ? nodes.with(Node.Role.INGRESS).stream().findFirst()
        : own;
  }

  static boolean isController(Component component) {
    return Products.byImage(component.image())
        .filter(each -> each.kind() == Product.Kind.CONTROLLER)
        .isPresent();
  }

  /**
   * The server that an exporter watches: the one that its settings name, or else the only one of
   * its product.
   */
  Optional<Node> serverOf(KnownExporter exporter, List<Component> running) {
    List<Node> servers =
        nodes.all().stream()
            .filter(
                each -> each.shownAs() == each && each.server() == each && each.product.isPresent())
            .filter(
                each ->
                    exporter.servers().stream()
                        .anyMatch((each.component.image() + " " + each.name)::contains))
            .toList();
    List<String> words =
        running.stream()
            .flatMap(each -> each.settings().stream())
            .flatMap(
                each -> Stream.of(each.value().replaceAll("\\w++://", " ").split("[^\\w-]+", -1)))
            .toList();
    boolean namesHost =
        running.stream()
            .flatMap(each -> each.settings().stream())
            .anyMatch(each -> OTHER_HOST.matcher(each.value()).find());
    return servers.stream()
        .filter(
            each ->
                (servers.size() == 1 && !namesHost)
                    || !Collections.disjoint(words, each.component.listener().hosts()))
        .findFirst();
  }

  /** The exporters that are deployed, by the server that each watches. */
  Map<Node, KnownExporter> deployedExporters() {
    Map<Node, KnownExporter> exporters = new LinkedHashMap<>();
    for (Component each : inventory.components()) {
      KnownExporter.named(each.image())
          .ifPresent(
              exporter ->
                  serverOf(exporter, List.of(each))
                      .ifPresent(node -> exporters.put(node, exporter)));
    }
    return exporters;
  }
}
