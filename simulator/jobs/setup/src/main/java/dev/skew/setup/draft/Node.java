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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A service or a data store of the draft. The steps of drafting fill in its fields. */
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

  /** How the inputs state a call, from the strongest evidence to none. */
  enum Basis {
    CORRECTION,
    TRAFFIC,
    ADDRESS,
    START_ORDER,
    /**
     * An address in a shared set of variables, which may list services that the caller never uses.
     */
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

    /** Whether only the name of a setting suggests the call, without an address. */
    boolean isByName;

    /** Whether the user has stated the share of requests that make this call. */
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

    /** Whether the user stated the call or traffic shows it, so that no guess may change it. */
    boolean isCertain() {
      return basis == Basis.CORRECTION || basis == Basis.TRAFFIC;
    }
  }

  /** The assumed share of requests that call an auxiliary product, such as a mail server. */
  static final double OCCASIONAL_SHARE = 0.01;

  /** A longer command is a script, whose words can mean anything. */
  private static final int MAX_COMMAND_LENGTH = 500;

  /**
   * An option with its value, as in {@code --workers=4} or {@code --workers 4}. A shell's {@code
   * -c} is excluded, because its value is the command.
   */
  private static final String OPTION = "\\s-(?!c\\s)(\\S*=\\S*|\\S+(\\s+[^-\\s]\\S*)?)";

  private static final String PARENT_DIRECTORIES = "\\S*/";

  /** The parts of a command that do not say what kind of program it runs. */
  private static final Pattern OPTIONS_AND_DIRECTORIES =
      Pattern.compile(OPTION + "|" + PARENT_DIRECTORIES);

  final String name;
  final Component component;
  final Optional<Product> product;
  final List<Call> calls = new ArrayList<>();

  /** The variables that hold the plain address of a callee. */
  final Map<String, String> addresses = new TreeMap<>();

  /** The instances of each product that this node represents, by title. */
  final Map<String, Integer> products = new TreeMap<>();

  /** The configuration of all components that this node represents. */
  final List<Setting> settings = new ArrayList<>();

  /** The nodes that this node is known not to call. */
  final Set<Node> excluded = new HashSet<>(); // never iterated

  /** The brokers whose messages this node is known to consume. */
  final Set<Node> subscriptions = new LinkedHashSet<>();

  /** Whether users are known to call this node. */
  boolean isEntry;

  /** Whether the user has left this node out of the draft. */
  boolean isRemoved;

  /** The settings of a simulated system, by top-level key. */
  Map<String, Object> sections = Map.of();

  /** Whether the servers of another system need this node, so that it needs no callers. */
  boolean isUsedBySystem;

  Optional<RuntimeDraft> runtime = Optional.empty();

  /**
   * The broker that holds this queue. A broker's own node serves as the queue of its first
   * consumer.
   */
  Node broker = this;

  Role role;
  int replicas;
  String host = "";

  /** For an ingress, the namespace of its routes. */
  String namespace = "";

  boolean hasTls;

  /** Whether no request reaches this node, so that it makes its calls on a schedule. */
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

  /** Whether requests succeed while this node is down. */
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

  /** Whether the node's name or its command has one of the words. */
  private boolean isNamedOrRuns(Words words) {
    String command =
        component.settings().stream()
            .filter(each -> each.origin() == Setting.Origin.ARGUMENTS)
            .map(Setting::value)
            .findFirst()
            .orElse("");
    return words.areIn(name)
        || (command.length() < MAX_COMMAND_LENGTH
            && words.areIn(OPTIONS_AND_DIRECTORIES.matcher(command).replaceAll(" ")));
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

  int instances() {
    return role == Role.QUEUE ? 1 : replicas;
  }

  /** The highest number of instances, including those that an autoscaler and a rollout can add. */
  int mostInstances() {
    return Math.max(
        replicas, component.container().map(Component.Container::mostReplicas).orElse(0));
  }

  boolean calls(Node other) {
    return calls.stream().anyMatch(each -> each.to == other);
  }

  /**
   * Adds a call and returns it. If an existing call to the same node has evidence that is at least
   * as strong, keeps and returns that call instead.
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
