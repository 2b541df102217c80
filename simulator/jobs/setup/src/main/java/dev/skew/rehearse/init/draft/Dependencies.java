package dev.skew.rehearse.init.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes a node of each component that serves requests, with the calls that the inputs state. */
final class Dependencies {

  private static final int MAX_ADDRESSES = 20_000;
  private static final int MAX_CHARACTERS = 32 << 20;

  /** Variables in which a program is told its own public name. */
  private static final Pattern OWN_ADDRESS =
      Pattern.compile("(?i)((app|server|site|web|frontend|.*external)_?)?(host|hostname|url)");

  /** An address in a setting, and the components behind it. */
  private record Reference(Setting setting, Address address, List<Component> targets) {}

  private final Inventory inventory;
  private final Nodes nodes;
  private final Notes notes;

  // None of these maps is iterated.
  private final IdentityHashMap<Component, List<Reference>> references = new IdentityHashMap<>();
  private final IdentityHashMap<Component, Product> addressed = new IdentityHashMap<>();
  private final IdentityHashMap<Component, Node> nodeOf = new IdentityHashMap<>();
  private final Map<String, Node> outside = new HashMap<>();

  private final List<Component> generators = new ArrayList<>();
  private int addresses;

  /** If the inputs have nothing but telemetry and tools, those are the applications. */
  Dependencies(Inventory inventory, Nodes nodes, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.notes = notes;
    requireAtMost(
        inventory.components().stream()
            .flatMap(each -> each.settings().stream())
            .mapToLong(each -> each.value().length())
            .sum(),
        MAX_CHARACTERS,
        "characters");
    inventory.components().forEach(this::scan);
    boolean hasOnlySupport =
        inventory.components().stream()
            .allMatch(
                each -> recognize(each).flatMap(own -> reasonToLeaveOut(own.kind())).isPresent());
    inventory
        .components()
        .forEach(each -> addNode(each, hasOnlySupport ? Optional.empty() : recognize(each)));
    List<Component> callers =
        inventory.components().stream()
            .filter(each -> nodeOf.containsKey(each) && node(each).role == Node.Role.APPLICATION)
            .toList();
    callers.forEach(this::addCalls);
    callers.forEach(this::addStartOrder);
  }

  /** The nodes behind a host name. */
  List<Node> resolve(String host, String namespace) {
    return nodesOf(inventory.resolve(host, namespace));
  }

  /** The nodes that load generators send requests to. */
  List<Node> loadTargets() {
    return generators.stream()
        .flatMap(each -> referencesOf(each).stream())
        .flatMap(each -> nodesOf(each.targets).stream())
        .filter(each -> each.role == Node.Role.APPLICATION && !each.is(Product.Kind.FLAGS))
        .distinct()
        .toList();
  }

  private List<Node> nodesOf(List<Component> components) {
    return components.stream().filter(nodeOf::containsKey).map(this::node).distinct().toList();
  }

  private Node node(Component component) {
    return Objects.requireNonNull(nodeOf.get(component));
  }

  private List<Reference> referencesOf(Component component) {
    return references.computeIfAbsent(component, key -> new ArrayList<>());
  }

  private static void requireAtMost(long count, int limit, String unit) {
    if (count > limit) {
      throw new InitException(
          "the settings of the workloads have more than %d %s; name the files of one application"
              .formatted(limit, unit));
    }
  }

  private void scan(Component component) {
    for (Setting setting : component.settings()) {
      for (Address address : Address.in(setting)) {
        requireAtMost(++addresses, MAX_ADDRESSES, "addresses");
        List<Component> targets =
            inventory.resolve(inventory.canonical(address.host()), component.namespace());
        if (!address.isLocal()) {
          referencesOf(component).add(new Reference(setting, address, targets));
          Products.byScheme(address.scheme())
              .ifPresent(product -> targets.forEach(each -> addressed.put(each, product)));
        }
      }
    }
  }

  private void addNode(Component component, Optional<Product> product) {
    Optional<String> reason = product.flatMap(each -> reasonToLeaveOut(each.kind()));
    if (component.replicas() == 0) {
      notes.omit("Workloads without replicas", component.name());
    } else if (reason.isPresent()) {
      notes.omit(reason.get(), component.name());
      product
          .filter(each -> each.kind() == Product.Kind.LOAD)
          .ifPresent(each -> generators.add(component));
    } else {
      Node node = nodes.add(component, product, roleOf(product));
      nodeOf.put(component, node);
      if (node.role == Node.Role.SYSTEM && !node.name.equals(component.name())) {
        notes.assume("Simulated by the nodes of role " + node.name, component.name());
      }
    }
  }

  static Node.Role roleOf(Optional<Product> product) {
    return product
        .filter(each -> each.kind().holdsData())
        .map(each -> each.kind() == Product.Kind.SIMULATED ? Node.Role.SYSTEM : Node.Role.STAND_IN)
        .orElse(Node.Role.APPLICATION);
  }

  private static Optional<String> reasonToLeaveOut(Product.Kind kind) {
    return Optional.ofNullable(
        switch (kind) {
          case TELEMETRY -> "Telemetry, which requests do not depend on";
          case LOAD -> "Load generators, which the scenario's workloads replace";
          case TOOL -> "Tools, tests and supporting servers";
          case CONTROLLER -> "Ingress controllers, which the scenario's ingress replaces";
          case SIMULATED, DATABASE, CACHE, BROKER, PROXY, FLAGS -> null;
        });
  }

  /**
   * An application can also listen on the port of a telemetry protocol, so only data ports count.
   */
  private Optional<Product> recognize(Component component) {
    Optional<Product> running = running(component);
    if (running.isPresent()) {
      return running;
    }
    Optional<Product> guessed =
        component.listener().ports().stream()
            .limit(1)
            .flatMap(port -> Products.byPort(port).stream())
            .filter(each -> each.kind().holdsData())
            .findFirst()
            .or(() -> Products.byName(component.name()));
    Product byScheme = addressed.get(component);
    if (byScheme != null) {
      return Optional.of(refined(byScheme, guessed));
    }
    guessed
        .filter(each -> each.kind().holdsData())
        .ifPresent(
            each ->
                notes.assume(
                    "Recognized only by name or port",
                    "%s (%s)".formatted(component.name(), each.title())));
    return guessed;
  }

  /**
   * The product that its image or its own variables show. The image of a simulated product can have
   * other programs, which a command then starts.
   */
  private static Optional<Product> running(Component component) {
    Optional<Product> byImage = Products.byImage(component.image());
    if (byImage.filter(each -> each.kind() != Product.Kind.SIMULATED).isPresent()) {
      return byImage;
    }
    Optional<Product> byCommand =
        component.settings().stream()
            .filter(each -> byImage.isPresent() && each.origin() == Setting.Origin.ARGUMENTS)
            .findFirst()
            .flatMap(each -> Products.byImage(each.value().strip().split("\\s", 2)[0]));
    List<String> variables =
        component.settings().stream()
            .filter(each -> each.bundle().isEmpty())
            .map(Setting::key)
            .toList();
    return byCommand.or(() -> Products.byVariables(variables)).or(() -> byImage);
  }

  /** The products of one system speak the same protocol, so a port or a name tells them apart. */
  private static Product refined(Product byScheme, Optional<Product> other) {
    return other.filter(byScheme::isSimulatedWith).orElse(byScheme);
  }

  private void addCalls(Component component) {
    Node caller = node(component);
    Set<String> directories =
        referencesOf(component).stream()
            .filter(each -> nodesOf(each.targets).contains(caller))
            .map(each -> each.setting.bundle())
            .filter(bundle -> !bundle.isEmpty())
            .collect(Collectors.toSet()); // never iterated
    for (Reference reference : referencesOf(component)) {
      Setting setting = reference.setting;
      if (isTelemetry(Products.byWord(setting.key())) && setting.origin() != Setting.Origin.FILE) {
        continue;
      }
      List<Node> callees =
          reference.targets.isEmpty()
              ? outside(caller, reference).stream().toList()
              : nodesOf(reference.targets);
      for (Node callee : callees) {
        boolean isListed =
            directories.contains(setting.bundle()) && callee.role == Node.Role.APPLICATION;
        Node.Call call =
            caller.call(
                callee, isListed ? Node.Basis.DIRECTORY : Node.Basis.ADDRESS, setting.key());
        call.share = 1.0 / callees.size();
        if (setting.origin() == Setting.Origin.VARIABLE && !reference.address.isPrivate()) {
          caller.addresses.putIfAbsent(setting.key(), reference.address.plain());
        }
      }
    }
    component.settings().stream()
        .filter(each -> each.origin() == Setting.Origin.MISSING && Address.isAddressKey(each.key()))
        .filter(each -> !isTelemetry(Products.byWord(each.key())))
        .forEach(
            each ->
                notes.omit(
                    "Unknown dependencies, because the inputs lack the value",
                    each.key() + " of " + caller.name));
  }

  private static boolean isTelemetry(Optional<Product> product) {
    return product.filter(each -> each.kind() == Product.Kind.TELEMETRY).isPresent();
  }

  /** A managed data store or another organization's service, for an address of no component. */
  private Optional<Node> outside(Node caller, Reference reference) {
    Address address = reference.address;
    String key = reference.setting.key();
    String host = inventory.canonical(address.host());
    Optional<Product> product =
        Products.byScheme(address.scheme())
            .map(each -> refined(each, Products.byPort(address.port())))
            .or(() -> Products.byPort(address.port()))
            .or(() -> Products.byWord(host + " " + key).filter(each -> !isWeb(address, each)))
            .filter(each -> each.kind().holdsData() || each.kind() == Product.Kind.TELEMETRY);
    boolean isInFile = reference.setting.origin() == Setting.Origin.FILE;
    if (!address.isCertain()
        || isTelemetry(product)
        || (product.isEmpty() && OWN_ADDRESS.matcher(key).matches())
        || (isInFile && Products.byScheme(address.scheme()).isEmpty())
        || inventory.routes().stream().anyMatch(route -> route.host().equals(host))) {
      return Optional.empty();
    }
    boolean isPrivate = address.isPrivate() || isInFile;
    if (product.isEmpty() && (isPrivate || Inventory.isInternal(host))) {
      notes.omit(
          "Calls to hosts that the inputs do not define",
          "%s -> %s".formatted(caller.name, isPrivate ? key : host));
      return Optional.empty();
    }
    String name =
        product.isPresent() && (isPrivate || !Inventory.isInternal(host))
            ? product.get().title()
            : Inventory.isInternal(host) ? host.split("\\.", -1)[0] : host;
    Node.Role role = product.isEmpty() ? Node.Role.EXTERNAL : roleOf(product);
    Node node =
        outside.computeIfAbsent(name, absent -> nodes.add(Component.named(name, 1), product, role));
    notes.assume("Known only from an address, and added with one instance", node.name);
    return Optional.of(node);
  }

  /** A word in the address of a web API does not make it a database. */
  private static boolean isWeb(Address address, Product product) {
    return address.scheme().startsWith("http") && product.kind().holdsData();
  }

  /**
   * A service that has the addresses of the services that it calls may wait for others only because
   * those call them.
   */
  private void addStartOrder(Component component) {
    Node caller = node(component);
    boolean hasAddresses =
        caller.calls.stream()
            .anyMatch(each -> each.to.role == Node.Role.APPLICATION && !each.isOptional());
    for (String name : component.dependsOn()) {
      for (Node callee : resolve(name, component.namespace())) {
        boolean isAddressed =
            nodes.all().stream()
                .flatMap(each -> each.calls.stream())
                .anyMatch(each -> each.to == callee && each.basis == Node.Basis.ADDRESS);
        caller.calls.removeIf(each -> each.to == callee && each.basis == Node.Basis.DIRECTORY);
        if (caller.calls(callee)) {
          continue;
        }
        if (hasAddresses && isAddressed && callee.role == Node.Role.APPLICATION) {
          notes.assume("Only a start order, and no call", caller.arrow(callee));
        } else {
          caller.call(callee, Node.Basis.START_ORDER, "depends_on");
        }
      }
    }
  }
}
