package dev.skew.rehearse.init.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Product;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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
    String path = "";
    @Nullable Node cache;

    Call(Node to, Basis basis, String evidence) {
      this.to = to;
      this.basis = basis;
      this.evidence = evidence;
    }

    boolean isOptional() {
      return to.is(Product.Kind.FLAGS);
    }
  }

  final String name;
  final Component component;
  final Optional<Product> product;
  final List<Call> calls = new ArrayList<>();

  /** The variables that hold the plain address of a callee. */
  final Map<String, String> addresses = new TreeMap<>();

  /** The instances of each product that it represents, by title. */
  final Map<String, Integer> products = new TreeMap<>();

  /** The settings of a simulated system, by top-level key. */
  Map<String, Object> sections = Map.of();

  /** Whether the servers of another system need it, so that it can do without callers. */
  boolean isUsedBySystem;

  Optional<RuntimeDraft> runtime = Optional.empty();

  Role role;
  int replicas;
  String host = "";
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
    return is(Product.Kind.SIMULATED) || is(Product.Kind.DATABASE);
  }

  /** Whether a platform runs it. Queues and data stores need machines. */
  boolean isHosted() {
    return component.container().isPresent() && role != Role.QUEUE && role != Role.SYSTEM;
  }

  int instances() {
    return role == Role.QUEUE ? 1 : replicas;
  }

  boolean calls(Node other) {
    return calls.stream().anyMatch(each -> each.to == other);
  }

  /**
   * Adds a call, unless it has one to that node or is that node. Its own address replaces a listed
   * one.
   */
  Call call(Node to, Basis basis, String evidence) {
    if (basis == Basis.ADDRESS) {
      calls.removeIf(each -> each.to == to && each.basis == Basis.DIRECTORY);
    }
    Call call = new Call(to, basis, evidence);
    if (to != this && !calls(to)) {
      calls.add(call);
    }
    return call;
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
