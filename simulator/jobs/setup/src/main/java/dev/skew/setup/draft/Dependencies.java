package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.setup.draft.References.Reference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a node of each component that serves requests, with the calls that the inputs state. */
final class Dependencies {

  private final Inventory inventory;
  private final Nodes nodes;
  private final Notes notes;
  private final References references;
  private final OutsideHosts outside;
  private final IdentityHashMap<Component, Node> nodeOf = new IdentityHashMap<>(); // never iterated
  private final List<Component> generators = new ArrayList<>();
  private final List<Component> removed = new ArrayList<>();

  Dependencies(Inventory inventory, Nodes nodes, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.notes = notes;
    this.references = new References(inventory, notes);
    this.outside = new OutsideHosts(inventory, nodes, notes);
    addNodes();
    addStatedCalls();
  }

  /** If the inputs have nothing but telemetry and tools, those are the applications. */
  private void addNodes() {
    boolean hasOnlySupport = inventory.components().stream().allMatch(this::isSupport);
    for (Component component : simulatedFirst()) {
      addNode(component, hasOnlySupport ? Optional.empty() : references.productOf(component));
    }
    nodes
        .all()
        .forEach(
            node ->
                node.hasLostCaller = removed.stream().anyMatch(each -> uses(each, node.component)));
  }

  private boolean isSupport(Component component) {
    return references
        .productOf(component)
        .flatMap(each -> reasonToLeaveOut(each.kind()))
        .isPresent();
  }

  /**
   * Adds the calls, from the strongest evidence to the weakest, since each step looks at the calls
   * so far.
   */
  private void addStatedCalls() {
    List<Node> callers =
        nodesOf(inventory.components()).stream()
            .filter(each -> each.role() == Node.Role.APPLICATION && !each.isAuxiliary())
            .toList();
    callers.forEach(this::addCalls);
    callers.forEach(this::addStartOrder);
    callers.stream()
        .sorted(Comparator.comparing(each -> !each.isServer()))
        .forEach(new UnaddressedStores(nodes, outside)::addFor);
    for (Node caller : callers) {
      // A proxy often gets the variables of the application, without using them.
      caller.removeCalls(each -> caller.is(Product.Kind.PROXY) && each.to.isDatabase());
      addSubscriptions(caller);
    }
  }

  /**
   * Only the first database of a product is simulated: the one with most users, or else the
   * shortest name.
   */
  private List<Component> simulatedFirst() {
    Comparator<Component> order = Comparator.comparing(this::rank, Rank.BEST_FIRST);
    return inventory.components().stream().sorted(order).toList();
  }

  private record Rank(long users, int nameLength) {
    static final Rank NOT_SIMULATED = new Rank(-1, 0);
    static final Comparator<Rank> BEST_FIRST =
        Comparator.comparingLong(Rank::users).reversed().thenComparingInt(Rank::nameLength);
  }

  private Rank rank(Component component) {
    if (Nodes.roleOf(references.productOf(component)) != Node.Role.SYSTEM) {
      return Rank.NOT_SIMULATED;
    }
    long users = inventory.components().stream().filter(each -> uses(each, component)).count();
    return new Rank(users, component.name().length());
  }

  private boolean uses(Component user, Component used) {
    return user.dependsOn().contains(used.name())
        || references.to(used).stream().anyMatch(each -> each.from().equals(user));
  }

  OutsideHosts outside() {
    return outside;
  }

  /** The nodes behind a host name. */
  List<Node> resolve(String host, String namespace) {
    return nodesOf(inventory.resolve(host, namespace));
  }

  /** The nodes that load generators send requests to. */
  List<Node> loadTargets() {
    return generators.stream()
        .flatMap(each -> references.from(each).stream())
        .flatMap(each -> nodesOf(each.targets()).stream())
        .filter(each -> each.role() == Node.Role.APPLICATION && !each.isAuxiliary())
        .distinct()
        .toList();
  }

  private List<Node> nodesOf(List<Component> components) {
    return components.stream()
        .flatMap(each -> Stream.ofNullable(nodeOf.get(each)))
        .distinct()
        .toList();
  }

  private void addNode(Component component, Optional<Product> product) {
    Optional<String> reason = product.flatMap(each -> reasonToLeaveOut(each.kind()));
    if (component.replicas() == 0) {
      notes.omit("Workloads without replicas", component.name());
    } else if (reason.isPresent() && !nodes.isCorrected(component.name())) {
      notes.omit(reason.get(), component.name());
      product
          .filter(each -> each.kind() == Product.Kind.LOAD)
          .ifPresent(each -> generators.add(component));
    } else {
      Node node = nodes.add(component, product, Nodes.roleOf(product));
      if (node.isRemoved()) {
        removed.add(component);
        references
            .from(component)
            .forEach(each -> nodes.markLeftOut(OutsideHosts.nameOf(each.address().host())));
      } else {
        nodeOf.put(component, node);
      }
      if (node.role() == Node.Role.SYSTEM && !node.name.equals(component.name())) {
        notes.assume("Simulated by the nodes of role " + node.name, component.name());
      }
    }
  }

  private static Optional<String> reasonToLeaveOut(Product.Kind kind) {
    return Optional.ofNullable(
        switch (kind) {
          case TELEMETRY -> "Telemetry, which requests do not depend on";
          case LOAD -> "Load generators, which the scenario's workloads replace";
          case TOOL -> "Tools, tests and supporting servers";
          case CONTROLLER -> "Ingress controllers, which the scenario's ingress replaces";
          case SIMULATED, DATABASE, CACHE, BROKER, PROXY, FLAGS, AUXILIARY -> null;
        });
  }

  private void addCalls(Node caller) {
    Set<String> directories = directoriesOf(caller);
    Set<Node> upstreams = new HashSet<>(); // never iterated
    for (Reference reference : references.from(caller.component)) {
      Setting setting = reference.setting();
      if (isForTelemetry(setting)) {
        continue;
      }
      List<Node> callees = calleesOf(caller, reference);
      for (Node callee : callees) {
        if (isLink(caller, callee, setting)) {
          notes.assume("Links for browsers, and no calls", setting.key());
        } else {
          addCall(caller, callee, reference, basisOf(setting, callee, directories), callees.size());
          if (setting.origin() == Setting.Origin.UPSTREAM) {
            upstreams.add(callee);
          }
        }
      }
    }
    // A proxy passes each request to only one of its upstreams.
    List<Call> passed =
        caller.calls().stream()
            .filter(each -> upstreams.contains(each.to) && !each.isOptional)
            .toList();
    passed.forEach(each -> each.share = 1.0 / passed.size());
  }

  /** The shared sets of variables that have the caller's own address, and so list all services. */
  private Set<String> directoriesOf(Node caller) {
    return references.from(caller.component).stream()
        .filter(each -> nodesOf(each.targets()).contains(caller))
        .map(each -> each.setting().bundle())
        .distinct()
        .filter(bundle -> isShared(bundle, caller.component))
        .collect(Collectors.toSet()); // never iterated
  }

  private static boolean isForTelemetry(Setting setting) {
    return setting.origin() != Setting.Origin.FILE
        && Products.byWord(setting.key())
            .filter(each -> each.kind() == Product.Kind.TELEMETRY)
            .isPresent();
  }

  private List<Node> calleesOf(Node caller, Reference reference) {
    if (!reference.targets().isEmpty()) {
      return nodesOf(reference.targets());
    }
    Predicate<Node> isAddressed = node -> !references.to(node.component).isEmpty();
    return outside.behind(caller, reference, isAddressed).stream().toList();
  }

  private static boolean isLink(Node caller, Node callee, Setting setting) {
    return FrontEnds.isNamedFront(callee)
        && Words.LINK.areIn(setting.key())
        && !caller.is(Product.Kind.PROXY);
  }

  /** An address in a set of variables can be meant for another workload that gets the same set. */
  private static Call.Basis basisOf(Setting setting, Node callee, Set<String> directories) {
    if (setting.bundle().isEmpty()) {
      return Call.Basis.ADDRESS;
    }
    boolean isListedService =
        callee.role() == Node.Role.APPLICATION && directories.contains(setting.bundle());
    return isOutsideService(callee) || isListedService ? Call.Basis.DIRECTORY : Call.Basis.ADDRESS;
  }

  private static boolean isOutsideService(Node node) {
    return node.role() == Node.Role.EXTERNAL && !node.isAuxiliary();
  }

  /** The workloads behind one address share its calls equally. */
  private static void addCall(
      Node caller, Node callee, Reference reference, Call.Basis basis, int workloads) {
    Setting setting = reference.setting();
    boolean isFirst = !caller.calls(callee);
    Call call = caller.addCall(Call.of(callee, basis, setting.key()).at(setting.source()));
    if (isFirst) {
      if (isOutsideService(callee) && Words.OCCASIONAL.areIn(setting.key())) {
        call.isOptional = true;
        call.share = Call.OCCASIONAL_SHARE;
      }
      call.share /= workloads;
    }
    if (setting.origin() == Setting.Origin.VARIABLE && !reference.address().isPrivate()) {
      caller.addresses.putIfAbsent(setting.key(), reference.address().plain());
      reference
          .address()
          .inVariable(setting.key(), callee.name)
          .ifPresent(each -> caller.addressVariables.putIfAbsent(callee, each));
    }
  }

  private boolean isShared(String bundle, Component owner) {
    return inventory.components().stream()
        .filter(each -> !each.equals(owner))
        .anyMatch(
            each -> each.settings().stream().anyMatch(setting -> setting.bundle().equals(bundle)));
  }

  /** Only a consumer has a dead-letter queue or a consumer group. */
  private static void addSubscriptions(Node caller) {
    for (Call call : caller.calls()) {
      if (call.to.is(Product.Kind.BROKER)
          && caller.component.settings().stream()
              .filter(each -> each.bundle().isEmpty() && Words.CONSUMPTION.areIn(each.key()))
              .anyMatch(each -> Products.byWord(each.key()).equals(call.to.product))) {
        caller.subscriptions.add(call.to);
      }
    }
  }

  private void addStartOrder(Node caller) {
    boolean hasAddresses =
        caller.calls().stream()
            .anyMatch(each -> each.to.role() == Node.Role.APPLICATION && !each.isOptional);
    for (String name : caller.component.dependsOn()) {
      for (Node callee : resolve(name, caller.component.namespace())) {
        boolean isListed =
            caller.removeCalls(each -> each.to == callee && each.basis == Call.Basis.DIRECTORY);
        if (!isListed && !caller.calls(callee) && onlyWaits(caller, callee, hasAddresses)) {
          notes.assume("Only a start order, and no call", caller.arrow(callee));
        } else {
          caller.addCall(
              Call.of(callee, Call.Basis.START_ORDER, "depends_on")
                  .at(Optional.ofNullable(caller.component.declaration().startOrders().get(name))));
        }
      }
    }
  }

  /**
   * Workers take no calls, and wait for the server that migrates the database. A service that has
   * the addresses of its callees may wait for others only because those call them.
   */
  private boolean onlyWaits(Node caller, Node callee, boolean hasAddresses) {
    if (callee.role() != Node.Role.APPLICATION || callee.isAuxiliary()) {
      return false;
    }
    if (caller.is(Product.Kind.PROXY)) {
      return !callee.isServer();
    }
    boolean isAddressed =
        nodes.all().stream()
            .flatMap(each -> each.calls().stream())
            .anyMatch(each -> each.to == callee && each.basis == Call.Basis.ADDRESS);
    boolean isSameProgram =
        !caller.component.image().isEmpty()
            && caller.component.image().equals(callee.component.image());
    return !callee.isServer()
        || !caller.isServer()
        || isSameProgram
        || (hasAddresses && isAddressed);
  }
}
