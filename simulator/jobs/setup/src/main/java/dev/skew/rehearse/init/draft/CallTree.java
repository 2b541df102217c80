package dev.skew.rehearse.init.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Turns stated dependencies into a graph that a scenario can run. It follows the calls outward from
 * the ingresses, so a cycle loses the call that leads back toward the users.
 */
final class CallTree {

  /** With more applications, a guess at the users of a data store is mostly wrong. */
  private static final int MAX_GUESSED_CALLERS = 3;

  private final Nodes nodes;
  private final Notes notes;

  /** The calls that have been neither accepted nor rejected. */
  private final Map<Node, List<Node.Call>> pending = new LinkedHashMap<>();

  private final Set<Node> reached = new LinkedHashSet<>();

  private CallTree(Nodes nodes, Notes notes) {
    this.nodes = nodes;
    this.notes = notes;
  }

  /** All nodes, each before those that it calls. */
  static List<Node> build(List<Node> ingresses, Nodes nodes, Notes notes) {
    CallTree tree = new CallTree(nodes, notes);
    tree.assumeDataUsers();
    for (Node node : nodes.all()) {
      tree.pending.put(node, new ArrayList<>(node.calls));
      node.calls.clear();
    }
    ingresses.forEach(tree::follow);
    tree.followListedCalls();
    tree.connectQueues();
    tree.followBackground();
    nodes.with(Node.Role.STAND_IN).forEach(tree::settle);
    tree.explain();
    return tree.sorted(ingresses);
  }

  /**
   * A data store that nothing names belongs to the service in its name, or else to those that state
   * no call.
   */
  private void assumeDataUsers() {
    List<Node> applications =
        nodes.with(Node.Role.APPLICATION).stream().filter(each -> each.product.isEmpty()).toList();
    List<Node> silent =
        applications.stream()
            .filter(each -> applications.size() == 1 || each.calls.isEmpty())
            .filter(each -> applications.size() <= MAX_GUESSED_CALLERS)
            .toList();
    for (Node data : nodes.all()) {
      if (data.product.filter(each -> each.kind().holdsData()).isEmpty()
          || data.isUsedBySystem
          || !nodes.callersOf(data).isEmpty()) {
        continue;
      }
      String name = Nodes.plain(data.component.name());
      List<Node> owners =
          applications.stream()
              .filter(each -> name.startsWith(each.name + "-") || name.endsWith("-" + each.name))
              .max(Comparator.comparingInt(each -> each.name.length()))
              .map(List::of)
              .orElse(silent);
      boolean isReplica =
          nodes.all().stream()
              .filter(each -> each.product.equals(data.product))
              .anyMatch(each -> owners.stream().anyMatch(owner -> owner.calls(each)));
      if (!isReplica) {
        owners.forEach(each -> each.call(data, Node.Basis.ASSUMED, "assumed"));
      }
    }
  }

  private List<Node.Call> pending(Node node) {
    return pending.computeIfAbsent(node, key -> new ArrayList<>());
  }

  private void follow(Node start) {
    Deque<Node> open = new ArrayDeque<>();
    if (reached.add(start)) {
      open.add(start);
    }
    while (!open.isEmpty()) {
      Node caller = open.remove();
      for (Node.Call call : List.copyOf(pending(caller))) {
        if (call.basis != Node.Basis.DIRECTORY && accept(caller, call) && reached.add(call.to)) {
          open.add(call.to);
        }
      }
    }
  }

  private boolean accept(Node caller, Node.Call call) {
    pending(caller).remove(call);
    if (call.to.reach().contains(caller)) {
      notes.omit("Calls that would close a cycle", caller.arrow(call.to));
      return false;
    }
    caller.calls.add(call);
    return true;
  }

  /** An address from a shared list counts only if nothing else leads to its service. */
  private void followListedCalls() {
    for (Node caller : List.copyOf(reached)) {
      for (Node.Call call : List.copyOf(pending(caller))) {
        if (!reached.contains(call.to) && accept(caller, call)) {
          follow(call.to);
        }
      }
    }
  }

  /** The users of a broker that requests reach publish, and the others consume. */
  private void connectQueues() {
    for (int i = 0; i < reached.size(); i++) {
      Node broker = List.copyOf(reached).get(i);
      if (!broker.is(Product.Kind.BROKER) || broker.role == Node.Role.QUEUE) {
        continue;
      }
      List<Node> producers = nodes.callersOf(broker);
      Map<Node, Node> queues = new LinkedHashMap<>();
      for (Node consumer : nodes.with(Node.Role.APPLICATION)) {
        if (!reached.contains(consumer) && pending(consumer).removeIf(call -> call.to == broker)) {
          queues.put(consumer, queues.isEmpty() ? broker : copy(broker, consumer, producers));
        }
      }
      queues.forEach(
          (consumer, queue) -> {
            queue.role = Node.Role.QUEUE;
            queue.call(consumer, Node.Basis.ADDRESS, "");
            notes.assume(
                "Generic queues, one for each consumer of a broker", queue.arrow(consumer));
          });
      queues.keySet().forEach(this::follow);
    }
  }

  private Node copy(Node broker, Node consumer, List<Node> producers) {
    Component component = Component.named(broker.name + "-" + consumer.name, 1);
    Node queue = nodes.add(component, broker.product, Node.Role.QUEUE);
    producers.forEach(each -> each.call(queue, Node.Basis.ADDRESS, "as " + broker.name));
    reached.add(queue);
    return queue;
  }

  /** Starts with the applications that nothing calls, so that only they need a schedule. */
  private void followBackground() {
    Predicate<Node> isCalled =
        node -> pending.values().stream().flatMap(List::stream).anyMatch(call -> call.to == node);
    List<Node> applications = new ArrayList<>(nodes.with(Node.Role.APPLICATION));
    applications.sort(Comparator.comparing(isCalled::test));
    for (Node node : applications) {
      if (!reached.contains(node)) {
        follow(node);
        node.isBackground = !node.calls.isEmpty();
      }
    }
  }

  /** A cache needs an origin, so it stays a plain service if any caller has no database. */
  private void settle(Node node) {
    List<Node> callers = nodes.callersOf(node);
    Function<Node, Optional<Node.Call>> origin =
        caller ->
            caller.calls.stream()
                .filter(each -> each.to.isDatabase() && each.cache == null)
                .filter(each -> each.basis != Node.Basis.ASSUMED && !caller.isBackground)
                .findFirst();
    if (node.is(Product.Kind.CACHE)
        && !callers.isEmpty()
        && callers.stream().allMatch(each -> origin.apply(each).isPresent())) {
      node.role = Node.Role.CACHE;
      for (Node caller : callers) {
        origin.apply(caller).orElseThrow().cache = node;
        caller.calls.removeIf(each -> each.to == node);
      }
      notes.assume(
          "Caches in front of their callers' databases, which hit 90% of reads", node.name);
    } else {
      notes.omit(
          "Protocols, replication and exporters of products for which a plain service stands in",
          "%s (%s)".formatted(node.name, node.product.orElseThrow().title()));
    }
  }

  private void explain() {
    for (Node node : nodes.all()) {
      for (Node.Call call : node.calls) {
        if (call.basis == Node.Basis.ASSUMED) {
          notes.assume(
              "Calls that no input states; remove the wrong ones, or add a Compose file",
              node.arrow(call.to));
        } else if (call.isOptional() && node.role != Node.Role.INGRESS) {
          notes.assume("Requests succeed without feature flags from", call.to.name);
        }
      }
      for (Node.Call call : pending(node)) {
        notes.omit(
            "Possible calls, whose address is in a list of all services", node.arrow(call.to));
      }
      if (node.isBackground) {
        notes.assume("No request reaches them, so they make their calls on a schedule", node.name);
      } else if (!node.isUsedBySystem && (!reached.contains(node) || isIdle(node))) {
        notes.omit("Unknown callers; these get no requests", node.name);
      }
    }
  }

  private boolean isIdle(Node node) {
    return node.role == Node.Role.APPLICATION && nodes.callersOf(node).isEmpty();
  }

  private List<Node> sorted(List<Node> ingresses) {
    Set<Node> open = new LinkedHashSet<>(ingresses);
    open.addAll(reached);
    open.addAll(nodes.all());
    List<Node> order = new ArrayList<>();
    while (!open.isEmpty()) {
      Node next =
          open.stream()
              .filter(node -> open.stream().noneMatch(other -> other.calls(node)))
              .findFirst()
              .orElseThrow();
      open.remove(next);
      order.add(next);
    }
    return order;
  }
}
