package dev.skew.setup.draft;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.question.Weights;
import dev.skew.world.application.Application;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nodes of a draft, under names that a scenario accepts. */
final class Nodes {
  /** The most aliases that a scenario takes. */
  private static final int MAX_ALIASES = 100;

  private final Map<String, Node> byName = new LinkedHashMap<>();

  /** The nodes, by the plain names and host names of their components. */
  private final Map<String, Node> byComponent = new TreeMap<>();

  /** The stem of the name of the simulated database, by the title of its product. */
  private final Map<String, String> simulated = new HashMap<>(); // never iterated

  private final Map<String, Corrections.Name> corrected = new LinkedHashMap<>();

  /** The corrections of names that no node has matched yet. */
  private final Set<Corrections.Name> unused;

  private final List<Corrections.Replicas> openSizes;

  /** The plain names of all components of the inputs, which outrank the host names of others. */
  private final Set<String> componentNames = new HashSet<>(); // never iterated

  /** The plain names of what corrections have left out, and of what only that had shown. */
  private final Set<String> leftOut = new HashSet<>(); // never iterated

  /** The titles of the products whose simulated database the user has chosen. */
  private final Set<String> chosenProducts;

  private final List<Corrections.Call> statedCalls;
  private final Notes notes;

  /** A database that the user names is the simulated one of its product. */
  Nodes(Inventory inventory, Corrections corrections, Notes notes) {
    inventory.components().forEach(each -> componentNames.add(ComponentNames.plain(each.name())));
    this.openSizes = new ArrayList<>(corrections.replicas());
    this.unused = new LinkedHashSet<>(corrections.names());
    this.notes = notes;
    for (Corrections.Name each : corrections.names()) {
      corrected.put(ComponentNames.plain(each.name()), each);
      if (each.product().isPresent() && Products.bySystem(each.name()).isEmpty()) {
        simulated.put(each.product().get().title(), Words.stem(each.name()));
      }
    }
    this.chosenProducts = Set.copyOf(simulated.keySet());
    this.statedCalls = corrections.calls();
  }

  static Node.Role roleOf(Optional<Product> product) {
    return product
        .filter(each -> each.kind().holdsData())
        .map(each -> each.kind() == Product.Kind.SIMULATED ? Node.Role.SYSTEM : Node.Role.STAND_IN)
        .orElse(Node.Role.APPLICATION);
  }

  boolean isCorrected(String name) {
    return corrected.containsKey(ComponentNames.plain(name));
  }

  /** Whether a correction is about the call from one node to another. */
  boolean isCorrected(Node from, Node to) {
    return statedCalls.stream()
        .anyMatch(
            each ->
                find(each.from()).equals(Optional.of(from))
                    && find(each.to()).equals(Optional.of(to)));
  }

  /** Returns whether the user says that a name is none, and if so, records it as left out. */
  boolean leaveOutIfStated(String name) {
    Corrections.Name correction = corrected.get(ComponentNames.plain(name));
    boolean isNone = correction != null && correction.kind() == Corrections.Kind.NONE;
    if (isNone) {
      markLeftOut(name);
    }
    return isNone;
  }

  /** Records that a correction keeps a name out of the draft, so that others may say so too. */
  void markLeftOut(String name) {
    leftOut.add(ComponentNames.plain(name));
  }

  boolean isLeftOut(String name) {
    return leftOut.contains(ComponentNames.plain(name)) && find(name).isEmpty();
  }

  /** Lets corrections call a node by a further name. */
  void addAlias(String name, Node node) {
    byComponent.putIfAbsent(ComponentNames.plain(name), node);
  }

  Node add(Component component, Optional<Product> product, Node.Role role) {
    String name =
        product.filter(Product::namesMembers).map(Product::title).orElse(component.name());
    return add(component, product, role, Words.stem(name + "." + component.namespace()));
  }

  /**
   * Adds a node, as the corrections change it. The servers of one database share a node, and a
   * plain service stands in for each further database of that product.
   *
   * @param identity a key that is equal for the servers of one database
   */
  Node add(Component component, Optional<Product> product, Node.Role role, String identity) {
    String own = ComponentNames.plain(component.name());
    String drafted = nameOf(component, product, role, identity);
    List<String> names = Stream.concat(Stream.of(own, drafted), hostsOf(component)).toList();
    String subject = names.stream().filter(corrected::containsKey).findFirst().orElse(drafted);
    Corrections.Name correction = corrected.get(subject);
    if (correction == null
        || role == Node.Role.INGRESS
        || role == Node.Role.QUEUE
        || role == Node.Role.CACHE) {
      return register(component, product, role, identity);
    }
    Corrections.Kind kind = correction.kind();
    unused.removeIf(
        each ->
            names.contains(ComponentNames.plain(each.name()))
                && each.kind() == kind
                && each.product().equals(correction.product()));
    if (kind == Corrections.Kind.NONE) {
      leftOut.addAll(names);
      return Node.removed(subject, component, product, role);
    }
    // A proxy that users call stays a proxy, so that it can become the ingress.
    Optional<Product> newProduct =
        kind == Corrections.Kind.ENTRY
            ? product.filter(each -> each.kind() == Product.Kind.PROXY)
            : correction.product();
    Node.Role newRole =
        kind == Corrections.Kind.EXTERNAL ? Node.Role.EXTERNAL : roleOf(correction.product());
    Node node =
        register(component, newProduct, newRole, subject.equals(own) ? Words.stem(own) : identity);
    node.isEntry = kind == Corrections.Kind.ENTRY;
    node.isJob = kind == Corrections.Kind.JOB;
    byComponent.put(subject, node);
    return node;
  }

  /** The other names under which a component is reached, such as that of its Service. */
  private Stream<String> hostsOf(Component component) {
    return component.listener().hosts().stream()
        .map(ComponentNames::plain)
        .filter(host -> !componentNames.contains(host));
  }

  /** Gives the nodes that exist so far their stated numbers of instances. */
  void resize() {
    for (Corrections.Replicas each : List.copyOf(openSizes)) {
      Optional<Node> node = find(each.name());
      if (node.isPresent()) {
        node.get().resize(each.count());
        openSizes.remove(each);
      }
    }
  }

  /** The subjects of the corrections that fit no node. */
  Stream<String> unused() {
    return Stream.concat(
        unused.stream()
            .filter(
                each ->
                    each.kind() != Corrections.Kind.NONE
                        || !leftOut.contains(ComponentNames.plain(each.name())))
            .map(Corrections.Name::name),
        openSizes.stream().map(each -> each.name() + ".replicas"));
  }

  /** The name of the node for each other name that {@link #find} accepts. */
  Map<String, String> aliases() {
    Map<String, String> aliases = new TreeMap<>();
    byComponent.entrySet().stream()
        .filter(each -> !byName.containsKey(each.getKey()))
        .sorted(Comparator.comparing(each -> !componentNames.contains(each.getKey())))
        .limit(MAX_ALIASES)
        .forEach(each -> aliases.put(each.getKey(), each.getValue().name));
    return aliases;
  }

  /** Adds what the corrections name and the inputs lack. */
  void addCorrected() {
    for (Corrections.Name each : List.copyOf(unused)) {
      if (each.kind() != Corrections.Kind.NONE && each.kind() != Corrections.Kind.ENTRY) {
        String name = each.name();
        add(Component.named(name, 1), Optional.empty(), Node.Role.APPLICATION);
        if (each.citation().source().isEmpty() && !isInStatedCall(name)) {
          notes.ask(
              Weights.NAME_ADDED_BY_CORRECTION,
              "Added by a correction, although the inputs have no such name",
              "--set %s= withdraws it".formatted(name),
              Decisions.addedName(name),
              name);
        }
      }
    }
  }

  /** A name that the user has written twice is no typing error. */
  private boolean isInStatedCall(String name) {
    return statedCalls.stream()
        .flatMap(each -> Stream.of(each.from(), each.to()))
        .anyMatch(each -> find(each).equals(find(name)));
  }

  private String nameOf(
      Component component, Optional<Product> product, Node.Role role, String identity) {
    return role == Node.Role.SYSTEM
            && simulated.getOrDefault(product.orElseThrow().title(), identity).equals(identity)
        ? product.orElseThrow().system()
        : freeName(component);
  }

  private Node register(
      Component component, Optional<Product> product, Node.Role role, String identity) {
    String name = nameOf(component, product, role, identity);
    boolean isSeparate = role == Node.Role.SYSTEM && !name.equals(product.orElseThrow().system());
    if (isSeparate) {
      explainStandIn(name, product.orElseThrow().title());
    } else if (role == Node.Role.SYSTEM) {
      simulated.put(product.orElseThrow().title(), identity);
    }
    Node node =
        byName.computeIfAbsent(
            name, key -> new Node(key, component, product, isSeparate ? Node.Role.STAND_IN : role));
    byComponent.putIfAbsent(ComponentNames.plain(component.name()), node);
    hostsOf(component).forEach(host -> byComponent.putIfAbsent(host, node));
    node.addMember(component, product);
    // An own name that leads to another node, or to only one of several servers, is of no use.
    byName.values().stream()
        .filter(
            each ->
                find(each.ownName).orElse(null) != each
                    || (each == node && !component.equals(node.component)))
        .forEach(each -> each.ownName = each.name);
    if (byName.size() > Application.MAX_SERVICES) {
      throw new InitException(
          "the inputs describe more than %d services; name the files of one application"
              .formatted(Application.MAX_SERVICES));
    }
    return node;
  }

  private void explainStandIn(String name, String title) {
    String topic = "Only one database of a product is simulated, and plain services stand in for";
    String item = "%s (%s)".formatted(name, title);
    if (chosenProducts.contains(title)) {
      notes.assume(topic, item);
    } else {
      notes.ask(
          Weights.SECOND_DATABASE,
          topic,
          "--set %s=%s simulates this one instead".formatted(name, title.toLowerCase(Locale.ROOT)),
          Decisions.simulatedDatabase(name, title),
          item);
    }
  }

  /**
   * Lets each simulated system size and configure its servers, and adds the systems that they need.
   */
  void completeSystems() {
    for (Node node : with(Node.Role.SYSTEM)) {
      InitSupport.Servers servers =
          Plugins.named(InitSupport.class, node.name).orElseThrow().servers(node.products);
      node.configure(servers);
      new TreeMap<>(servers.uses()).forEach((system, count) -> addUsedSystem(node, system, count));
    }
  }

  private void addUsedSystem(Node user, String system, int servers) {
    if (!byName.containsKey(system)) {
      Node added =
          register(
              Component.named(system, servers),
              Products.bySystem(system),
              Node.Role.SYSTEM,
              Words.stem(system));
      added.isAdded = true;
      notes.assume(
          "Added, because the simulated servers need them",
          "%s for %s".formatted(system, user.name));
    }
    Node used = Objects.requireNonNull(byName.get(system));
    used.isUsedBySystem = true;
    user.usedSystems.add(used);
  }

  /** Removes a node that nothing calls. */
  void remove(Node node) {
    byName.remove(node.name);
    byComponent.values().removeIf(node::equals);
  }

  /** Finds a node by its name in the draft, or that of one of its components. */
  Optional<Node> find(String name) {
    return Optional.ofNullable(byName.get(name)).or(() -> findPlain(name));
  }

  private Optional<Node> findPlain(String name) {
    return Optional.ofNullable(
        byName.getOrDefault(
            ComponentNames.plain(name), byComponent.get(ComponentNames.plain(name))));
  }

  List<Node> all() {
    return List.copyOf(byName.values());
  }

  List<Node> with(Node.Role role) {
    return byName.values().stream().filter(each -> each.role() == role).toList();
  }

  List<Node> callersOf(Node node) {
    return byName.values().stream().filter(each -> each.calls(node)).toList();
  }

  /** Machines are named after their service, so a service cannot have the name of a role. */
  private String freeName(Component component) {
    String base = ComponentNames.plain(component.name());
    if (Plugins.named(Plugin.class, base).isPresent()) {
      base += "-app";
    } else if (byName.containsKey(base) && !component.namespace().isEmpty()) {
      base = ComponentNames.plain(base + "-" + component.namespace());
    }
    String name = base;
    for (int i = 2; byName.containsKey(name); i++) {
      name = base + i;
    }
    return name;
  }
}
