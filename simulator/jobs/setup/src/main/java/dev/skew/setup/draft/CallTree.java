package dev.skew.setup.draft;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.question.Weights;
import dev.skew.world.application.Application;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns stated dependencies into a graph that a scenario can run. It follows the calls outward from
 * the ingresses, so a cycle loses the call that leads back toward the users.
 */
final class CallTree {

  /** With more applications, a guess at the users of a data store is mostly wrong. */
  private static final int MAX_GUESSED_CALLERS = 3;

  /** The most edges from the publishers of one broker to its queues. */
  private static final int MAX_PUBLICATIONS = 300;

  private final Nodes nodes;
  private final Notes notes;

  /** The calls that have been neither accepted nor rejected. */
  private final Map<Node, List<Call>> pending = new LinkedHashMap<>();

  /** The nodes whose calls have been followed. The accepted calls never form a cycle. */
  private final Set<Node> reached = new LinkedHashSet<>();

  private final List<Node> addedPublishers = new ArrayList<>();

  private CallTree(Nodes nodes, Notes notes) {
    this.nodes = nodes;
    this.notes = notes;
  }

  /** All nodes, each before those that it calls. */
  static List<Node> build(
      List<Node> ingresses, Nodes nodes, CorrectedCalls corrected, Notes notes) {
    CallTree tree = new CallTree(nodes, notes);
    tree.assumeDataUsers();
    nodes.all().forEach(tree::makeCallsPending);
    List<Node> jobs = nodes.all().stream().filter(each -> each.isJob).toList();
    jobs.forEach(each -> each.isBackground = true);
    ingresses.forEach(tree::follow);
    jobs.forEach(tree::follow);
    tree.followListedCalls();
    tree.connectQueues();
    tree.followBackground();
    tree.followListedCalls();
    Caches caches = new Caches(nodes, notes);
    caches.addBesideQueues();
    corrected.applyToExistingCalls();
    caches.connect();
    tree.reached.addAll(nodes.with(Node.Role.CACHE));
    tree.explain();
    List<Node> order = tree.sorted(ingresses);
    Unreached.mark(
        order,
        Stream.of(ingresses, jobs, tree.addedPublishers).flatMap(List::stream).toList(),
        notes);
    return order;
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
            .filter(
                each ->
                    applications.size() == 1
                        || each.calls().stream().allMatch(call -> call.isOptional))
            .filter(each -> applications.size() <= MAX_GUESSED_CALLERS)
            .toList();
    for (Node data : nodes.all()) {
      if (!data.holdsData()
          || data.isUsedBySystem
          || data.hasLostCaller
          || !nodes.callersOf(data).isEmpty()) {
        continue;
      }
      String name = ComponentNames.plain(data.component.name());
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
        owners.forEach(each -> each.addCall(data, Call.Basis.ASSUMED, "assumed"));
      }
    }
  }

  /** A consumer has the address of its broker, which does not show that it also publishes. */
  private void makeCallsPending(Node node) {
    node.removeCalls(each -> node.subscriptions.contains(each.to) && !each.isCertain());
    pending.put(node, node.takeCalls());
  }

  private List<Call> pending(Node node) {
    return pending.computeIfAbsent(node, key -> new ArrayList<>());
  }

  private void follow(Node start) {
    Deque<Node> open = new ArrayDeque<>();
    if (reached.add(start)) {
      open.add(start);
    }
    while (!open.isEmpty()) {
      Node caller = open.remove();
      for (Call call : List.copyOf(pending(caller))) {
        if (call.basis != Call.Basis.DIRECTORY && accept(caller, call) && reached.add(call.to)) {
          open.add(call.to);
        }
      }
    }
  }

  private boolean accept(Node caller, Call call) {
    pending(caller).remove(call);
    if (call.to.reach().contains(caller)) {
      if (call.basis == Call.Basis.CORRECTION) {
        throw new InitException(
            "the call %s would close a cycle, which a scenario cannot have; withdraw it with --set %s=, or remove another call of the cycle with --set CALLER:CALLEE=none"
                .formatted(caller.arrow(call.to), caller.pair(call.to)));
      }
      notes.omit("Calls that would close a cycle", caller.arrow(call.to));
      return false;
    }
    caller.addCall(call);
    return true;
  }

  /** An address from a shared list counts only if nothing else leads to its service. */
  private void followListedCalls() {
    for (Node caller : List.copyOf(reached)) {
      for (Call call : List.copyOf(pending(caller))) {
        if (!reached.contains(call.to) && accept(caller, call)) {
          follow(call.to);
        }
      }
    }
  }

  /** The users of a broker that requests reach publish, and the others consume. */
  private void connectQueues() {
    Set<Node> done = new HashSet<>(); // never iterated
    // The calls of a consumer can reach further brokers.
    for (Optional<Node> next = nextBroker(done); next.isPresent(); next = nextBroker(done)) {
      done.add(next.get());
      connect(next.get());
    }
  }

  /** Real brokers come first, so that a worker that also uses Redis consumes from them. */
  private Optional<Node> nextBroker(Set<Node> done) {
    Stream<Node> subscribed = nodes.all().stream().flatMap(each -> each.subscriptions.stream());
    return Stream.concat(reached.stream(), subscribed)
        .filter(each -> each.carriesMessages() && each.role() != Node.Role.QUEUE)
        .filter(each -> !done.contains(each))
        .min(Comparator.comparing(each -> !each.is(Product.Kind.BROKER)));
  }

  /** A program that only has the address of a cache must look like a worker to consume from it. */
  private boolean consumes(Node node, Node broker) {
    boolean mayConsume =
        node.isWorker() || (broker.is(Product.Kind.BROKER) && !Words.SCHEDULER.areIn(node.name));
    return !broker.excludes(node)
        && (node.subscriptions.contains(broker)
            || (mayConsume
                && !reached.contains(node)
                && pending(node).stream()
                    .anyMatch(call -> call.to == broker && !isStatedPublication(node, call))));
  }

  private static boolean isStatedPublication(Node caller, Call call) {
    return call.basis == Call.Basis.CORRECTION && !caller.isWorker();
  }

  /** Each message goes to one of the consumers, which has a queue of its own. */
  private void connect(Node broker) {
    List<Node> producers = new ArrayList<>(nodes.callersOf(broker));
    List<Node> consumers = consumersOf(broker, producers);
    if (producers.isEmpty() && !consumers.isEmpty()) {
      producers.add(outsidePublishers(broker));
    }
    for (Node consumer : consumers) {
      Optional<SourceLine> address =
          pending(consumer).stream()
              .filter(call -> call.to == broker)
              .findFirst()
              .flatMap(call -> call.source);
      Call delivery =
          consumer.deliveries.getOrDefault(
              broker, Call.of(consumer, Call.Basis.ADDRESS, "").at(address));
      pending(consumer).removeIf(call -> call.to == broker);
      Node queue = consumer == consumers.get(0) ? broker : addQueue(broker, consumer);
      queue.becomeQueueOf(broker);
      queue.addCall(delivery);
      reached.add(queue);
      producers.forEach(each -> publish(each, broker, queue, consumers.size()));
      if (!consumer.subscriptions.contains(broker)) {
        notes.ask(
            Weights.ASSUMED_CONSUMER,
            "Consumers of queues, which no request reaches",
            "--set %s=none".formatted(broker.pair(consumer)),
            Decisions.consumer(broker, consumer),
            broker.arrow(consumer));
      }
    }
    consumers.forEach(this::follow);
    for (Node node : nodes.all()) {
      if (node.subscriptions.contains(broker) && !consumers.contains(node)) {
        notes.ask(
            Weights.CONSUMER_IN_CYCLE,
            "Left out, because the consumer's calls lead back to a publisher",
            "edit " + Starter.SCENARIO_FILE,
            broker.arrow(node));
      }
    }
  }

  /** The consumers that would close no cycle, as far as a scenario has room for their queues. */
  private List<Node> consumersOf(Node broker, List<Node> producers) {
    int freeServices = Application.MAX_SERVICES - nodes.all().size();
    int furtherQueues = Math.min(freeServices, MAX_PUBLICATIONS / (1 + producers.size()));
    return nodes.with(Node.Role.APPLICATION).stream()
        .filter(each -> consumes(each, broker) && Collections.disjoint(each.reach(), producers))
        .limit(1 + furtherQueues)
        .toList();
  }

  private Node addQueue(Node broker, Node consumer) {
    Component queue = Component.named(broker.name + "-" + consumer.name, 1);
    return nodes.add(queue, broker.product, Node.Role.QUEUE);
  }

  /** A service for the publishers outside the inputs. Unlike users, they notice no outage. */
  private Node outsidePublishers(Node broker) {
    Node node =
        nodes.add(
            Component.named(broker.name + "-publishers", 1),
            Optional.empty(),
            Node.Role.APPLICATION);
    node.isBackground = true;
    node.addCall(broker, Call.Basis.ADDRESS, "stands in for other systems");
    node.standsForOthers = true;
    addedPublishers.add(node);
    reached.add(node);
    notes.assume("Added for the other systems that publish to a queue", node.name);
    return node;
  }

  /** The first queue is the broker itself, whose share is divided. The others copy that share. */
  private static void publish(Node producer, Node broker, Node queue, int queues) {
    Call first = producer.addCall(broker, Call.Basis.ASSUMED, "");
    if (queue == broker) {
      first.scale(1.0 / queues);
    } else {
      producer.addCall(queue, first.basis, "as " + broker.name).copyUseOf(first);
    }
  }

  /**
   * Starts with the applications that nothing calls. Only one that looks like a scheduler, or whose
   * calls are measured, gets a schedule.
   */
  private void followBackground() {
    Predicate<Node> isCalled =
        node -> pending.values().stream().flatMap(List::stream).anyMatch(call -> call.to == node);
    List<Node> applications = new ArrayList<>(nodes.with(Node.Role.APPLICATION));
    applications.sort(Comparator.comparing(isCalled::test));
    for (Node node : applications) {
      if (!reached.contains(node)) {
        follow(node);
        node.isBackground =
            node.isScheduler()
                || (!node.isServer() && node.calls().stream().anyMatch(Call::isMeasured));
      }
    }
  }

  private void explain() {
    for (Node node : nodes.all()) {
      if (node.role() == Node.Role.APPLICATION) {
        node.calls().stream()
            .filter(each -> !each.isSettled())
            .forEach(each -> explain(node, each));
      }
      UnknownCallees.ask(node, notes);
      for (Call call : pending(node)) {
        notes.omit(
            "Possible calls, whose address is in a list of all services", node.arrow(call.to));
      }
      if (node.isBackground && !node.isJob && !addedPublishers.contains(node)) {
        notes.ask(
            Weights.ASSUMED_SCHEDULE,
            "No request reaches them, so they make their calls on a schedule",
            "--set %s=job, or --set CALLER:%1$s=required".formatted(node.ownName),
            Decisions.schedule(node),
            node.ownName);
      }
    }
  }

  private void explain(Node node, Call call) {
    String set = "--set " + node.pair(call.to);
    Decision decision = Decisions.call(node, call.to);
    if (call.isOptional) {
      notes.ask(
          Weights.OPTIONAL_CALL,
          "Requests succeed without",
          set + "=required",
          decision,
          call.to.ownName);
    } else if (call.basis == Call.Basis.ASSUMED) {
      notes.ask(
          Weights.ASSUMED_CALL,
          "Calls that no input states",
          set + "=none",
          decision,
          node.arrow(call.to));
    } else if (call.to.role() == Node.Role.EXTERNAL) {
      notes.ask(
          Weights.REQUIRED_OUTSIDE_SERVICE,
          "Requests fail without these outside services",
          set + "=optional, or a share such as 5%",
          decision,
          call.to.ownName);
    } else if (call.basis == Call.Basis.START_ORDER && call.to.role() == Node.Role.APPLICATION) {
      notes.ask(
          Weights.CALL_FROM_START_ORDER,
          "Required calls that only a start order suggests",
          set + "=none, or =optional",
          decision,
          node.arrow(call.to));
    }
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
              .orElseThrow(() -> new IllegalStateException("the calls form a cycle"));
      open.remove(next);
      order.add(next);
    }
    return order;
  }
}
