package dev.skew.setup.draft;

import dev.skew.kernel.Searches;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.scenario.ComposeAddress;
import dev.skew.setup.metrics.RedisUsage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A service or a data store of the draft. {@link Nodes} creates it, and the later steps in {@link
 * Starter} add its calls and refine its role.
 *
 * <p>A node has at most one call to each other node. It never calls itself, a removed node, or one
 * that it has excluded.
 */
final class Node {

  /** What a node becomes in the scenario. */
  enum Role {
    APPLICATION,
    INGRESS,
    CACHE,
    QUEUE,
    /** A plain service in place of a product that is not simulated. */
    STAND_IN,
    EXTERNAL,
    /** The servers of a simulated system. */
    SYSTEM
  }

  final String name;

  /** The first of the components that this node represents. */
  final Component component;

  final Optional<Product> product;

  /** The instances of each product that this node represents, by title. */
  final Map<String, Integer> products = new TreeMap<>();

  /** The configuration of all components that this node represents. */
  final List<Setting> settings = new ArrayList<>();

  /** The variables that hold the plain address of a callee. */
  final Map<String, String> addresses = new TreeMap<>();

  /** For each callee, the first variable that holds its address. */
  final Map<Node, ComposeAddress> addressVariables = new LinkedHashMap<>();

  /** For a data store that no component runs, the hosts at which its callers reach it. */
  final Set<String> outsideHosts = new LinkedHashSet<>();

  /** The brokers whose messages this node is known to consume. */
  final Set<Node> subscriptions = new LinkedHashSet<>();

  /** For the subscriptions that the user has stated, the call from each broker to this node. */
  final Map<Node, Call> deliveries = new HashMap<>(); // never iterated

  /** The servers of other systems that those of this one need. */
  final List<Node> usedSystems = new ArrayList<>();

  /** The settings of the node itself that the user has stated. */
  final Map<Aspect, String> answers = new EnumMap<>(Aspect.class);

  /** The variables whose hosts are secret or missing. */
  final Set<String> unknownAddresses = new LinkedHashSet<>();

  /** The callees that the user has stated, and of which the inputs have no address. */
  final Set<Node> addedCallees = new LinkedHashSet<>();

  /** What the user's files call it, if a correction can use that name; otherwise its name. */
  String ownName;

  /** Whether the user says that it works on a schedule. */
  boolean isJob;

  /** Whether a request or a job is known to reach it. */
  boolean isReached = true;

  /** Whether a correction has removed a caller that the inputs state, so that none is guessed. */
  boolean hasLostCaller;

  /** Whether users are known to call this node. */
  boolean isEntry;

  /** Whether no input has this node. */
  boolean isAdded;

  /** Whether this node stands in for other systems. */
  boolean standsForOthers;

  /** Whether it is one of several that users are only assumed to call. */
  boolean hasAssumedRoute;

  /** Whether this node makes its calls on a schedule. */
  boolean isBackground;

  /** Whether the servers of another system need this node, so that it needs no callers. */
  boolean isUsedBySystem;

  /** For an application, the stack that its files or metrics show. */
  Optional<RuntimeDraft> runtime = Optional.empty();

  /** What the exporter of a Redis node shows. */
  Optional<RedisUsage> usage = Optional.empty();

  /** The zones to which the inputs confine its instances; empty for all. */
  List<String> zones = List.of();

  /** How users reach an ingress. */
  Site site = Site.UNNAMED;

  /** The settings of a simulated system in the scenario, by top-level key. */
  Map<String, Object> sections = Map.of();

  private final ProgramKind program;
  private final List<Call> calls = new ArrayList<>();
  private final Set<Node> excluded = new HashSet<>(); // never iterated
  private Role role;
  private int replicas;
  private boolean isSizeStated;
  private boolean isRemoved;
  private Node shownAs = this;
  private Node server = this;

  Node(String name, Component component, Optional<Product> product, Role role) {
    this.name = name;
    this.component = component;
    this.product = product;
    this.role = role;
    this.program = ProgramKind.of(name, component);
    String spelling = component.declaration().spelling();
    this.ownName = Corrections.isName(spelling) ? spelling : name;
  }

  /** A placeholder for a component that the user has left out. Calls to it are ignored. */
  static Node removed(String name, Component component, Optional<Product> product, Role role) {
    Node node = new Node(name, component, product, role);
    node.isRemoved = true;
    return node;
  }

  boolean isRemoved() {
    return isRemoved;
  }

  /** Adds a component that this node represents, such as one server of a database. */
  void addMember(Component member, Optional<Product> memberProduct) {
    settings.addAll(member.settings());
    replicas += member.replicas();
    memberProduct.ifPresent(each -> products.merge(each.title(), member.replicas(), Integer::sum));
  }

  /** Takes the size and the settings that a simulated system has chosen for its servers. */
  void configure(InitSupport.Servers servers) {
    require(role == Role.SYSTEM, "is not a simulated system");
    replicas = servers.count();
    sections = servers.sections();
  }

  Role role() {
    return role;
  }

  void becomeIngress() {
    require(is(Product.Kind.PROXY), "is not a proxy");
    role = Role.INGRESS;
  }

  void becomeCache() {
    require(is(Product.Kind.CACHE), "is not a cache");
    role = Role.CACHE;
  }

  /** The broker can be this node, which then serves as the queue of its first consumer. */
  void becomeQueueOf(Node broker) {
    require(carriesMessages(), "cannot hold a queue");
    role = Role.QUEUE;
    shownAs = broker;
    if (isRedis()) {
      becomePartOf(broker);
    }
  }

  void becomePartOf(Node other) {
    server = other;
  }

  /** The node whose machines run this one: itself, unless it is a further role of a Redis. */
  Node server() {
    return server;
  }

  boolean isRedis() {
    return product.isPresent() && product.equals(Products.byScheme("redis"));
  }

  /** The node that a report shows for this one: the broker for a queue, and otherwise itself. */
  Node shownAs() {
    return shownAs;
  }

  boolean is(Product.Kind kind) {
    return product.filter(each -> each.kind() == kind).isPresent();
  }

  boolean isDatabase() {
    return product.filter(Product::isDatabase).isPresent();
  }

  boolean holdsData() {
    return product.filter(each -> each.kind().holdsData()).isPresent();
  }

  /** Whether requests succeed while this node is down. */
  boolean isAuxiliary() {
    return is(Product.Kind.FLAGS) || is(Product.Kind.AUXILIARY);
  }

  /** Whether this node is a broker, or a cache in which job libraries keep their queues. */
  boolean carriesMessages() {
    return is(Product.Kind.BROKER) || isRedis();
  }

  boolean isWorker() {
    return program == ProgramKind.WORKER;
  }

  boolean isScheduler() {
    return program == ProgramKind.SCHEDULER;
  }

  /** Whether this node may answer the requests of users or services. */
  boolean isServer() {
    return program == ProgramKind.OTHER
        && !isJob
        && !component.listener().hosts().isEmpty()
        && !isAuxiliary();
  }

  /**
   * Whether this node runs as a container on a platform. Queues and data stores run on machines
   * instead.
   */
  boolean isHosted() {
    return component.container().isPresent()
        && role != Role.QUEUE
        && role != Role.SYSTEM
        && role != Role.EXTERNAL;
  }

  /** Whether the real one runs on a platform, while the draft gives it machines of its own. */
  boolean isMovedOffPlatform() {
    return component.container().isPresent()
        && server == this
        && (role == Role.QUEUE || role == Role.SYSTEM);
  }

  void growTo(int instances) {
    replicas = isSizeStated ? replicas : Math.max(replicas, instances);
  }

  /** Takes the number of instances that the user has stated. */
  void resize(int instances) {
    replicas = instances;
    products.replaceAll((title, count) -> instances);
    isSizeStated = true;
  }

  int instances() {
    return role == Role.QUEUE ? 1 : replicas;
  }

  /** The highest number of instances, including those that an autoscaler and a rollout can add. */
  int mostInstances() {
    return Math.max(
        replicas, component.container().map(Component.Container::mostReplicas).orElse(0));
  }

  /** A read-only view of the calls, in the order in which they were added. */
  List<Call> calls() {
    return Collections.unmodifiableList(calls);
  }

  boolean calls(Node other) {
    return callTo(other).isPresent();
  }

  Optional<Call> callTo(Node other) {
    return calls.stream().filter(each -> each.to == other).findFirst();
  }

  Call addCall(Node to, Call.Basis basis, String evidence) {
    return addCall(Call.of(to, basis, evidence));
  }

  /**
   * Adds a call and returns it. If an existing call to the same node has evidence that is at least
   * as strong, keeps and returns that call instead. A call that this node must not make is returned
   * without being added, so changes to it have no effect.
   */
  Call addCall(Call call) {
    Optional<Call> existing = callTo(call.to);
    if (existing.isEmpty()) {
      if (mayCall(call.to)) {
        calls.add(call);
      }
      return call;
    }
    if (call.basis.isStrongerThan(existing.get().basis)) {
      calls.set(calls.indexOf(existing.get()), call);
      return call;
    }
    return existing.get();
  }

  /** Adds a call, in the place of any other to the same node. */
  void replaceCall(Call call) {
    calls.replaceAll(each -> each.to == call.to ? call : each);
    addCall(call);
  }

  private boolean mayCall(Node other) {
    return other != this && !other.isRemoved && !excludes(other);
  }

  /** Returns whether any call was removed. */
  boolean removeCalls(Predicate<Call> filter) {
    return calls.removeIf(filter);
  }

  /** Removes all calls and returns them. */
  List<Call> takeCalls() {
    List<Call> taken = new ArrayList<>(calls);
    calls.clear();
    return taken;
  }

  /** Removes the call to another node, and ignores any later evidence of it. */
  void exclude(Node other) {
    excluded.add(other);
    removeCalls(each -> each.to == other);
  }

  /** Undoes {@link #exclude}. */
  void allow(Node other) {
    excluded.remove(other);
  }

  boolean excludes(Node other) {
    return excluded.contains(other);
  }

  /** This node and all that it calls, directly or not. */
  Set<Node> reach() {
    return Searches.reachable(List.of(this), node -> node.calls.stream().map(call -> call.to));
  }

  /** A call as a correction names it, such as {@code web:stock}. */
  String pair(Node to) {
    return ownName + ":" + to.ownName;
  }

  /** A call as a note names it, such as {@code web -> stock}. */
  String arrow(Node to) {
    return ownName + " -> " + to.ownName;
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalStateException(name + " " + problem);
    }
  }

  /**
   * Whether the user has added at least as many callees as there are unknown addresses. A
   * correction does not say which address it answers, so only the numbers can be compared.
   */
  boolean hasAddedCalleeForEach(Collection<String> unknown) {
    return addedCallees.size() >= unknown.size();
  }

  /** The variables with an unknown host for which the user has added no callee. */
  List<String> unansweredAddresses() {
    if (hasAddedCalleeForEach(unknownAddresses)) {
      return List.of();
    }
    return unknownAddresses.stream()
        .filter(variable -> addedCallees.stream().noneMatch(each -> each.isNamedIn(variable)))
        .toList();
  }

  /** Whether its name is a word of a variable, as {@code billing} is of {@code BILLING_URL}. */
  private boolean isNamedIn(String variable) {
    return ("-" + ComponentNames.plain(variable) + "-")
        .contains("-" + ComponentNames.plain(ownName) + "-");
  }
}
