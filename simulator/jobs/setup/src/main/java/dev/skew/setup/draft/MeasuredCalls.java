package dev.skew.setup.draft;

import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.metrics.ObservedCall;
import dev.skew.setup.metrics.Traffic;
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
            .filter(each -> each.role == Node.Role.APPLICATION)
            .ifPresent(each -> enter(each, call));
      } else if (caller.filter(each -> each.role == Node.Role.APPLICATION).isPresent()) {
        add(caller.get(), call);
        caller.filter(any -> call.kind() == ObservedCall.Kind.REQUEST).ifPresent(measured::add);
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
        && callee.filter(each -> each.role == Node.Role.APPLICATION).isPresent()) {
      Node consumer = callee.get();
      callee =
          consumer.calls.stream()
              .map(each -> each.to)
              .filter(Node::carriesMessages)
              .findFirst()
              .or(
                  () ->
                      Optional.of(
                          outside.add(
                              caller,
                              "broker",
                              product.or(() -> Corrections.product("broker")),
                              "",
                              observed.evidence())));
      consumer.subscriptions.add(callee.orElseThrow());
    }
    // Metrics may name a database by its schema, and the inputs by its host.
    callee
        .or(
            () ->
                caller.calls.stream()
                    .map(each -> each.to)
                    .filter(each -> product.isPresent() && each.product.equals(product))
                    .findFirst())
        .or(() -> unknown(caller, observed, product))
        .ifPresent(
            each -> {
              Node.Call call = caller.call(each, Node.Basis.TRAFFIC, observed.evidence());
              if (!call.evidence.equals(observed.evidence())) {
                return; // another source has shown it under another name
              }
              call.perSecond += observed.traffic().perSecond().orElse(0);
              observed
                  .perRequest()
                  .ifPresent(own -> call.perRequest += Math.max(own, Double.MIN_NORMAL));
              if (!each.holdsData()) {
                received.computeIfAbsent(each, key -> new ArrayList<>()).add(observed.traffic());
              }
            });
  }

  /** Empty for telemetry, and for a component that has been left out. */
  private Optional<Node> unknown(Node caller, ObservedCall call, Optional<Product> product) {
    String host = call.callee();
    String name = OutsideHosts.nameOf(host);
    Optional<Product> known =
        product
            .or(() -> Products.byName(name))
            .or(
                () ->
                    Products.byName("database")
                        .filter(any -> call.kind() == ObservedCall.Kind.QUERY));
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
    for (Node.Call call : List.copyOf(caller.calls)) {
      if (!call.isCertain() && !call.to.holdsData() && !call.isOptional) {
        caller.calls.remove(call);
        caller.excluded.add(call.to);
        notes.ask(
            40,
            "Left out, because the metrics show no such call",
            "--set %s=required".formatted(caller.pair(call.to)),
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
        most.endpoints());
  }
}
