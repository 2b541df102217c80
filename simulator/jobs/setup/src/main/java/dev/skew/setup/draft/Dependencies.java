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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  /** If the inputs have nothing but telemetry and tools, those are the applications. */
  Dependencies(Inventory inventory, Nodes nodes, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.notes = notes;
    this.references = new References(inventory, notes);
    this.outside = new OutsideHosts(inventory, nodes, notes);
    boolean hasOnlySupport =
        inventory.components().stream()
            .allMatch(
                each ->
                    references
                        .productOf(each)
                        .flatMap(own -> reasonToLeaveOut(own.kind()))
                        .isPresent());
    inventory.components().stream()
        .sorted(Comparator.comparingLong(this::rank))
        .forEach(
            each -> addNode(each, hasOnlySupport ? Optional.empty() : references.productOf(each)));
    List<Node> callers =
        nodesOf(inventory.components()).stream()
            .filter(each -> each.role == Node.Role.APPLICATION && !each.isAuxiliary())
            .toList();
    callers.forEach(this::addCalls);
    callers.forEach(this::addStartOrder);
    callers.stream()
        .sorted(Comparator.comparing(each -> !each.isServer()))
        .forEach(outside::addUnaddressed);
    for (Node caller : callers) {
      // A proxy often gets the variables of the application, without using them.
      caller.calls.removeIf(each -> caller.is(Product.Kind.PROXY) && each.to.isDatabase());
      addSubscriptions(caller);
    }
  }

  /**
   * The first database of a product is simulated: the one with most users, or the plainest name.
   */
  private long rank(Component component) {
    long users =
        inventory.components().stream()
            .filter(
                each ->
                    each.dependsOn().contains(component.name())
                        || references.to(component).stream()
                            .anyMatch(own -> own.from().equals(each)))
            .count();
    return Nodes.roleOf(references.productOf(component)) == Node.Role.SYSTEM
        ? component.name().length() - 1_000 * (users + 1)
        : 0;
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
        .filter(each -> each.role == Node.Role.APPLICATION && !each.isAuxiliary())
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
      if (!node.isRemoved) {
        nodeOf.put(component, node);
      }
      if (node.role == Node.Role.SYSTEM && !node.name.equals(component.name())) {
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
    List<Reference> own = references.from(caller.component);
    Set<String> directories =
        own.stream()
            .filter(each -> nodesOf(each.targets()).contains(caller))
            .map(each -> each.setting().bundle())
            .distinct()
            .filter(bundle -> isShared(bundle, caller.component))
            .collect(Collectors.toSet()); // never iterated
    for (Reference reference : own) {
      Setting setting = reference.setting();
      if (setting.origin() != Setting.Origin.FILE
          && Products.byWord(setting.key())
              .filter(each -> each.kind() == Product.Kind.TELEMETRY)
              .isPresent()) {
        continue;
      }
      List<Node> callees =
          reference.targets().isEmpty()
              ? outside
                  .behind(caller, reference, each -> !references.to(each.component).isEmpty())
                  .stream()
                  .toList()
              : nodesOf(reference.targets());
      for (Node callee : callees) {
        if (FrontEnds.isNamedFront(callee)
            && Words.LINK.areIn(setting.key())
            && !caller.is(Product.Kind.PROXY)) {
          notes.assume("Links for browsers, and no calls", setting.key());
          continue;
        }
        boolean isExternal = callee.role == Node.Role.EXTERNAL && !callee.isAuxiliary();
        boolean isListed =
            !setting.bundle().isEmpty()
                && (isExternal
                    || (directories.contains(setting.bundle())
                        && callee.role == Node.Role.APPLICATION));
        boolean isFirst = !caller.calls(callee);
        Node.Call call =
            caller.call(
                callee, isListed ? Node.Basis.DIRECTORY : Node.Basis.ADDRESS, setting.key());
        if (isFirst) {
          boolean isOccasional = isExternal && Words.OCCASIONAL.areIn(setting.key());
          call.isOptional |= isOccasional;
          call.share = (isOccasional ? Node.OCCASIONAL_SHARE : call.share) / callees.size();
        }
        if (setting.origin() == Setting.Origin.VARIABLE && !reference.address().isPrivate()) {
          caller.addresses.putIfAbsent(setting.key(), reference.address().plain());
        }
      }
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
    for (Node.Call call : caller.calls) {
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
        caller.calls.stream()
            .anyMatch(each -> each.to.role == Node.Role.APPLICATION && !each.isOptional);
    for (String name : caller.component.dependsOn()) {
      for (Node callee : resolve(name, caller.component.namespace())) {
        boolean isListed =
            caller.calls.removeIf(each -> each.to == callee && each.basis == Node.Basis.DIRECTORY);
        if (!isListed && !caller.calls(callee) && onlyWaits(caller, callee, hasAddresses)) {
          notes.assume("Only a start order, and no call", caller.arrow(callee));
        } else {
          caller.call(callee, Node.Basis.START_ORDER, "depends_on");
        }
      }
    }
  }

  /**
   * Workers take no calls, and wait for the server that migrates the database. A service that has
   * the addresses of its callees may wait for others only because those call them.
   */
  private boolean onlyWaits(Node caller, Node callee, boolean hasAddresses) {
    if (callee.role != Node.Role.APPLICATION
        || callee.isAuxiliary()
        || caller.is(Product.Kind.PROXY)) {
      return callee.role == Node.Role.APPLICATION && !callee.isAuxiliary() && !callee.isServer();
    }
    boolean isAddressed =
        nodes.all().stream()
            .flatMap(each -> each.calls.stream())
            .anyMatch(each -> each.to == callee && each.basis == Node.Basis.ADDRESS);
    boolean isSameProgram =
        !caller.component.image().isEmpty()
            && caller.component.image().equals(callee.component.image());
    return !callee.isServer()
        || !caller.isServer()
        || isSameProgram
        || (hasAddresses && isAddressed);
  }
}
