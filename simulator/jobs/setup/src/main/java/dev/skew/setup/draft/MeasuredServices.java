package dev.skew.setup.draft;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.ObservedCall;
import dev.skew.setup.metrics.Program;
import dev.skew.setup.metrics.RedisUsage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Connects the programs in real metrics with the services of a draft. */
final class MeasuredServices {

  private static final int MAX_SERVICES = 20;
  private static final int MAX_INSTANCES = 50;

  private MeasuredServices() {}

  /** Without manifests, the busiest programs are the services, and exporters show data stores. */
  static void describe(Measurements measurements, Inventory inventory, Notes notes) {
    Map<Program, Double> rates = new LinkedHashMap<>();
    Map<Product, Integer> products = new LinkedHashMap<>();
    for (Program program : measurements.programs()) {
      program.traffic().ifPresent(each -> rates.put(program, each.perSecond().orElse(0)));
      int servers = program.exporters().isEmpty() ? 1 : program.instances();
      program.products().forEach(each -> products.merge(each, servers, Math::max));
    }
    List<Program> services = new ArrayList<>(rates.keySet());
    services.sort(Comparator.comparing(each -> -rates.getOrDefault(each, 0.0)));
    for (Program program : services.subList(0, Math.min(services.size(), MAX_SERVICES))) {
      inventory.add(Component.named(program.name(), Math.min(program.instances(), MAX_INSTANCES)));
      if (program.instances() > MAX_INSTANCES) {
        notes.omit("Instances beyond " + MAX_INSTANCES, program.name());
      }
    }
    products.forEach(
        (product, servers) ->
            inventory.add(Component.running(product, Math.min(servers, MAX_INSTANCES))));
    Set<String> names = new HashSet<>(); // never iterated
    inventory.components().forEach(each -> names.add(ComponentNames.plain(each.name())));
    measurements.calls().stream()
        .flatMap(
            each ->
                Stream.of(
                    each.caller(), each.kind() == ObservedCall.Kind.QUERY ? "" : each.callee()))
        .filter(name -> !name.isEmpty() && !name.contains("."))
        .filter(name -> Products.byName(name).filter(each -> each.kind().holdsData()).isEmpty())
        .filter(name -> names.add(ComponentNames.plain(name)))
        .forEach(name -> inventory.add(Component.named(name, 2)));
    if (services.size() > 1 && measurements.calls().isEmpty()) {
      notes.omit("Calls between services; add manifests or Compose files for them");
    }
  }

  /** The program of each service. A single page without a matching name is the main service's. */
  static Map<Node, Program> match(
      Measurements measurements, List<Node> applications, Node main, Notes notes) {
    Map<Node, Program> matched = new LinkedHashMap<>();
    List<Program> services =
        measurements.programs().stream().filter(each -> each.traffic().isPresent()).toList();
    for (Program program : services) {
      Optional<Node> node =
          applications.stream().filter(each -> isNamedAfter(program, each)).findFirst();
      if (node.isEmpty() && services.size() == 1 && program.job().isEmpty()) {
        notes.assume(
            "The metrics page is that of " + main.name + "; else name it after its service");
        node = Optional.of(main);
      }
      node.ifPresentOrElse(
          each -> matched.putIfAbsent(each, program),
          () -> notes.omit("Jobs and pages that match no service of the scenario", program.name()));
      if (node.isPresent() && program.namespaces().size() > 1) {
        notes.assume("Added up over namespaces; select one with --match", program.name());
      }
    }
    return matched;
  }

  /** Gives each application its runtime. A program that counts no requests can show one too. */
  static void chooseRuntimes(
      Measurements measurements, List<Node> applications, Map<Node, Program> matched, Notes notes) {
    for (Node node : applications) {
      List<String> signs =
          measurements.programs().stream()
              .filter(each -> each.equals(matched.get(node)) || isNamedAfter(each, node))
              .flatMap(each -> each.signs().stream())
              .toList();
      if (node.isServer() || !signs.isEmpty()) {
        node.runtime = RuntimeDraft.of(node, signs, notes);
      } else {
        SpringSettings.of(node).explainUnused(node.name, notes);
      }
    }
  }

  /** Gives each Redis the exporter that is named after it, or the only one to the only server. */
  static void matchRedis(Measurements measurements, Nodes nodes) {
    List<Node> servers = nodes.all().stream().filter(Node::isRedis).toList();
    for (Node server : servers) {
      List<Program> exporters =
          measurements.programs().stream()
              .filter(each -> each.products().contains(server.product.orElseThrow()))
              .toList();
      boolean isOnlyPair = servers.size() == 1 && exporters.size() == 1;
      server.usage =
          exporters.stream()
              .filter(
                  each ->
                      isOnlyPair
                          || isNamedAfter(each, server)
                          || ComponentNames.plain(each.name()).equals(server.name + "-exporter"))
              // A job with further targets mixes several servers.
              .filter(each -> each.instances() <= server.instances())
              .findFirst()
              .map(RedisUsage::new);
    }
  }

  /** Adds the programs that count no requests, such as workers, to those of the services. */
  static Map<Node, Program> withWorkers(
      Measurements measurements, List<Node> applications, Map<Node, Program> matched) {
    Map<Node, Program> all = new LinkedHashMap<>(matched);
    for (Node node : applications) {
      measurements.programs().stream()
          .filter(each -> isNamedAfter(each, node) && !all.containsValue(each))
          .findFirst()
          .ifPresent(each -> all.putIfAbsent(node, each));
    }
    return all;
  }

  static boolean isNamedAfter(Program program, Node node) {
    String name = ComponentNames.plain(program.name());
    return ComponentNames.plain(node.component.name()).equals(name)
        || node.component.listener().hosts().contains(name);
  }
}
