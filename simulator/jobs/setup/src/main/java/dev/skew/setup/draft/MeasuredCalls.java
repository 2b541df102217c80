package dev.skew.setup.draft;

import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.metrics.ObservedCall;
import dev.skew.setup.metrics.Traffic;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;

/** Replaces the calls that addresses suggest by those that real metrics show. */
final class MeasuredCalls {

  private final Inventory inventory;
  private final Nodes nodes;
  private final OutsideHosts outside;
  private final Notes notes;
  private final Map<Node, List<Traffic>> received = new LinkedHashMap<>();

  MeasuredCalls(Inventory inventory, Nodes nodes, OutsideHosts outside, Notes notes) {
    this.inventory = inventory;
    this.nodes = nodes;
    this.outside = outside;
    this.notes = notes;
  }

  /** Returns the traffic of each service, as its callers measure it. */
  Map<Node, Traffic> apply(List<ObservedCall> calls) {
    Set<Node> measured = new LinkedHashSet<>();
    for (ObservedCall call : calls) {
      Optional<Node> caller = call.caller().isEmpty() ? Optional.empty() : find(call.caller(), "");
      if (call.caller().isEmpty() && call.kind() == ObservedCall.Kind.REQUEST) {
        find(call.callee(), "")
            .filter(each -> each.role() == Node.Role.APPLICATION)
            .ifPresent(each -> enter(each, call));
      } else if (caller.filter(each -> each.role() == Node.Role.APPLICATION).isPresent()) {
        add(caller.get(), call);
        if (call.kind() == ObservedCall.Kind.REQUEST) {
          measured.add(caller.get());
        }
      } else if (!call.caller().isEmpty()) {
        notes.omit("Measured calls from programs that are not in the scenario", call.caller());
      }
    }
    measured.forEach(this::dropUnobserved);
    Map<Node, Traffic> traffic = new LinkedHashMap<>();
    received.forEach((node, all) -> traffic.put(node, total(all)));
    return traffic;
  }

  private void enter(Node node, ObservedCall call) {
    node.isEntry = true;
    received.computeIfAbsent(node, key -> new ArrayList<>()).add(call.traffic());
  }

  private Optional<Node> find(String host, String namespace) {
    return inventory.resolve(inventory.canonical(host), namespace).stream()
        .flatMap(each -> nodes.find(each.name()).stream())
        .findFirst()
        .or(() -> nodes.find(OutsideHosts.nameOf(host)));
  }

  private void add(Node caller, ObservedCall observed) {
    Optional<Product> product =
        Products.byScheme(observed.system())
            .or(() -> Products.byName(observed.system()))
            .or(() -> Products.byPort(observed.port()));
    Optional<Node> callee = find(observed.callee(), caller.component.namespace());
    if (observed.kind() == ObservedCall.Kind.MESSAGE
        && callee.filter(each -> each.role() == Node.Role.APPLICATION).isPresent()) {
      Node consumer = callee.get();
      Node broker =
          firstCallee(consumer, Node::carriesMessages)
              .orElseGet(() -> addBroker(caller, observed, product));
      consumer.subscriptions.add(broker);
      addTraffic(caller, broker, observed);
      return;
    }
    if (callee.isEmpty() && product.isPresent()) {
      // Metrics may name a database by its schema, and the inputs by its host.
      callee = firstCallee(caller, each -> each.product.equals(product));
    }
    callee
        .or(() -> addOutside(caller, observed, product))
        .ifPresent(each -> addTraffic(caller, each, observed));
  }

  private static Optional<Node> firstCallee(Node caller, Predicate<Node> filter) {
    return caller.calls().stream().map(each -> each.to).filter(filter).findFirst();
  }

  private Node addBroker(Node publisher, ObservedCall observed, Optional<Product> product) {
    Optional<Product> broker = product.or(() -> Corrections.product("broker"));
    return outside.add(publisher, "broker", broker, "", observed.evidence());
  }

  private void addTraffic(Node caller, Node callee, ObservedCall observed) {
    Call call = caller.addCall(callee, Call.Basis.TRAFFIC, observed.evidence());
    if (!call.evidence.equals(observed.evidence())) {
      return; // another metric has shown this call, under another name of the callee
    }
    call.addMeasurement(observed);
    if (!callee.holdsData()) {
      received.computeIfAbsent(callee, key -> new ArrayList<>()).add(observed.traffic());
    }
  }

  /** Returns empty for telemetry, and for a component that has been left out. */
  private Optional<Node> addOutside(Node caller, ObservedCall call, Optional<Product> product) {
    String host = call.callee();
    String name = OutsideHosts.nameOf(host);
    Optional<Product> known = product.or(() -> Products.byName(name));
    if (known.isEmpty() && call.kind() == ObservedCall.Kind.QUERY) {
      known = Products.byName("database");
    }
    boolean isLeftOut =
        !inventory.resolve(host, caller.component.namespace()).isEmpty()
            || known
                .filter(each -> !each.kind().holdsData() && each.kind() != Product.Kind.AUXILIARY)
                .isPresent();
    return isLeftOut
        ? Optional.empty()
        : Optional.of(
            outside.add(
                caller,
                name,
                known,
                known.isPresent() ? OutsideHosts.identityOf(host) : host,
                call.evidence()));
  }

  private void dropUnobserved(Node caller) {
    for (Call call : List.copyOf(caller.calls())) {
      if (!call.isCertain() && !call.to.holdsData() && !call.isOptional) {
        caller.exclude(call.to);
        if (nodes.isCorrected(caller, call.to)) {
          continue;
        }
        notes.ask(
            Weights.UNOBSERVED_CALL,
            "Left out, because the metrics show no such call",
            "--set %s=required".formatted(caller.pair(call.to)),
            Decisions.call(caller, call.to),
            caller.arrow(call.to));
      }
    }
  }

  /** The rates add up; the rest is as the busiest caller sees it. */
  private static Traffic total(List<Traffic> all) {
    Traffic most =
        Collections.max(all, Comparator.comparingDouble(each -> each.perSecond().orElse(0)));
    double rate = all.stream().mapToDouble(each -> each.perSecond().orElse(0)).sum();
    return new Traffic(
        rate > 0 ? OptionalDouble.of(rate) : OptionalDouble.empty(),
        most.errors(),
        most.latency(),
        most.endpoints(),
        most.endpointSeconds());
  }
}
