package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A service or a data store of the draft. The steps of drafting fill in its fields. */
final class Node {

  /** What it is in the scenario. */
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

  /** How the inputs state a call, from the strongest evidence to none. */
  enum Basis {
    CORRECTION,
    TRAFFIC,
    ADDRESS,
    START_ORDER,
    /** An address in a set of variables that also has the caller's own. */
    DIRECTORY,
    ASSUMED
  }

  /** A dependency, or a route of an ingress. */
  static final class Call {
    final Node to;
    final Basis basis;
    final String evidence;
    double share = 1;
    boolean isOptional;

    /** Whether only the name of a setting suggests it, without an address. */
    boolean isByName;

    /** Whether the user has stated its share. */
    boolean hasShare;

    /** The measured requests per second; 0 if they are unknown. */
    double perSecond;

    /** The measured calls for each request of the caller; 0 if they are unknown. */
    double perRequest;

    /** The paths of a route, each with the name of the object that defines it. */
    final Map<String, String> paths = new LinkedHashMap<>();

    @Nullable Node cache;

    Call(Node to, Basis basis, String evidence) {
      this.to = to;
      this.basis = basis;
      this.evidence = evidence;
      this.isOptional = to.isAuxiliary();
      this.share = to.is(Product.Kind.AUXILIARY) ? OCCASIONAL_SHARE : 1;
    }

    boolean isMeasured() {
      return perSecond > 0 || perRequest > 0;
    }

    /** Takes a part of the share and the measurements of another call. */
    void take(Call other, double part) {
      share = other.share * part;
      perSecond = other.perSecond * part;
      perRequest = other.perRequest * part;
      isOptional = other.isOptional;
      hasShare = other.hasShare;
    }

    /** Whether a guess must not change it. */
    boolean isCertain() {
      return basis == Basis.CORRECTION || basis == Basis.TRAFFIC;
    }
  }

  /** The part of the requests that send mail, or reload their configuration. */
  static final double OCCASIONAL_SHARE = 0.01;

  /** A longer command is a script, whose words can mean anything. */
  private static final int MAX_COMMAND_LENGTH = 500;

  final String name;
  final Component component;
  final Optional<Product> product;
  final List<Call> calls = new ArrayList<>();

  /** The variables that hold the plain address of a callee. */
  final Map<String, String> addresses = new TreeMap<>();

  /** The instances of each product that it represents, by title. */
  final Map<String, Integer> products = new TreeMap<>();

  /** The configuration of all components that it represents. */
  final List<Setting> settings = new ArrayList<>();

  /** The nodes that it is known not to call. */
  final Set<Node> excluded = new HashSet<>(); // never iterated

  /** The brokers whose messages it is known to consume. */
  final Set<Node> subscriptions = new LinkedHashSet<>();

  /** Whether users are known to call it. */
  boolean isEntry;

  /** Whether the user has left it out. */
  boolean isRemoved;

  /** The settings of a simulated system, by top-level key. */
  Map<String, Object> sections = Map.of();

  /** Whether the servers of another system need it, so that it can do without callers. */
  boolean isUsedBySystem;

  Optional<RuntimeDraft> runtime = Optional.empty();

  /** For a queue, the node of its broker, which is also the queue of the first consumer. */
  Node broker = this;

  Role role;
  int replicas;
  String host = "";

  /** That of the routes of an ingress. */
  String namespace = "";

  boolean hasTls;

  /** Whether no request reaches it, so that it makes its calls on a schedule. */
  boolean isBackground;

  Node(String name, Component component, Optional<Product> product, Role role) {
    this.name = name;
    this.component = component;
    this.product = product;
    this.role = role;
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

  /** Whether requests succeed without it. */
  boolean isAuxiliary() {
    return is(Product.Kind.FLAGS) || is(Product.Kind.AUXILIARY);
  }

  /** Whether it is a broker, or a cache in which job libraries keep their queues. */
  boolean carriesMessages() {
    return is(Product.Kind.BROKER)
        || product.filter(each -> each.equals(Products.byScheme("redis").orElse(null))).isPresent();
  }

  boolean isWorker() {
    return isNamedOrRuns(Words.WORKER) && !isNamedOrRuns(Words.SCHEDULER);
  }

  /** Whether it may answer the requests of users or services. */
  boolean isServer() {
    return !component.listener().hosts().isEmpty()
        && !isAuxiliary()
        && !isNamedOrRuns(Words.WORKER)
        && !isNamedOrRuns(Words.SCHEDULER);
  }

  /** The options of a command and their values say nothing, as in {@code --workers 4}. */
  private boolean isNamedOrRuns(Words words) {
    String command =
        component.settings().stream()
            .filter(each -> each.origin() == Setting.Origin.ARGUMENTS)
            .map(
                each ->
                    each.value().substring(0, Math.min(each.value().length(), MAX_COMMAND_LENGTH)))
            .findFirst()
            .orElse("");
    return words.areIn(name)
        || (command.length() < MAX_COMMAND_LENGTH
            && words.areIn(
                command.replaceAll("\\s-(?!c\\s)(\\S*=\\S*|\\S+(\\s+[^-\\s]\\S*)?)|\\S*/", " ")));
  }

  /** Whether a platform runs it. Queues and data stores need machines. */
  boolean isHosted() {
    return component.container().isPresent()
        && role != Role.QUEUE
        && role != Role.SYSTEM
        && role != Role.EXTERNAL;
  }

  int instances() {
    return role == Role.QUEUE ? 1 : replicas;
  }

  /** With those that an autoscaler and a rollout can add. */
  int mostInstances() {
    return Math.max(
        replicas, component.container().map(Component.Container::mostReplicas).orElse(0));
  }

  boolean calls(Node other) {
    return calls.stream().anyMatch(each -> each.to == other);
  }

  /**
   * Adds a call, unless it has one with evidence that is as strong. Returns the one that counts.
   */
  Call call(Node to, Basis basis, String evidence) {
    return add(new Call(to, basis, evidence));
  }

  /** Adds a call that only the name of a setting suggests. */
  void callByName(Node to, String setting) {
    Call call = new Call(to, Basis.ADDRESS, "by the name " + setting);
    call.isByName = true;
    add(call);
  }

  private Call add(Call call) {
    Node to = call.to;
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).to == to) {
        calls.set(i, call.basis.compareTo(calls.get(i).basis) < 0 ? call : calls.get(i));
        return calls.get(i);
      }
    }
    if (to != this && !to.isRemoved && !excluded.contains(to)) {
      calls.add(call);
    }
    return call;
  }

  /** The subject of a correction of a call, as in {@code web:stock}. */
  String pair(Node to) {
    return name + ":" + to.name;
  }

  /** This node and all that it calls, directly or not. */
  Set<Node> reach() {
    Set<Node> seen = new LinkedHashSet<>(List.of(this));
    Deque<Node> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      open.remove().calls.stream().map(each -> each.to).filter(seen::add).forEach(open::add);
    }
    return seen;
  }

  String arrow(Node to) {
    return name + " -> " + to.name;
  }
}
