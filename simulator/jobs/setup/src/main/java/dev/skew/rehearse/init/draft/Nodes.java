package dev.skew.rehearse.init.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.world.application.Application;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The nodes of a draft, under names that a scenario accepts. */
final class Nodes {

  private static final int MAX_NAME_LENGTH = 50;

  private final Map<String, Node> byName = new LinkedHashMap<>();

  /** Adds a node. All components of one simulated system share a node. */
  Node add(Component component, Optional<Product> product, Node.Role role) {
    String name = role == Node.Role.SYSTEM ? product.orElseThrow().system() : freeName(component);
    Node node = byName.computeIfAbsent(name, key -> new Node(key, component, product, role));
    node.replicas += component.replicas();
    product.ifPresent(
        each -> node.products.merge(each.title(), component.replicas(), Integer::sum));
    if (byName.size() > Application.MAX_SERVICES) {
      throw new InitException(
          "the inputs describe more than %d services; name the files of one application"
              .formatted(Application.MAX_SERVICES));
    }
    return node;
  }

  /**
   * Lets each simulated system size and configure its servers, and adds the systems that they need.
   */
  void completeSystems(Notes notes) {
    for (Node node : with(Node.Role.SYSTEM)) {
      InitSupport.Servers servers =
          Plugins.named(InitSupport.class, node.name).orElseThrow().servers(node.products);
      node.replicas = servers.count();
      node.sections = servers.sections();
      new TreeMap<>(servers.uses())
          .forEach(
              (system, count) -> {
                if (!byName.containsKey(system)) {
                  add(Component.named(system, count), Products.bySystem(system), Node.Role.SYSTEM);
                  notes.assume(
                      "Added, because the simulated servers need them",
                      "%s for %s".formatted(system, node.name));
                }
                Objects.requireNonNull(byName.get(system)).isUsedBySystem = true;
              });
    }
  }

  List<Node> all() {
    return List.copyOf(byName.values());
  }

  List<Node> with(Node.Role role) {
    return byName.values().stream().filter(each -> each.role == role).toList();
  }

  List<Node> callersOf(Node node) {
    return byName.values().stream().filter(each -> each.calls(node)).toList();
  }

  /** Machines are named after their service, so a service cannot have the name of a role. */
  private String freeName(Component component) {
    String base = plain(component.name());
    if (Plugins.named(Plugin.class, base).isPresent()) {
      base += "-app";
    } else if (byName.containsKey(base) && !component.namespace().isEmpty()) {
      base = plain(base + "-" + component.namespace());
    }
    String name = base;
    for (int i = 2; byName.containsKey(name); i++) {
      name = base + i;
    }
    return name;
  }

  /** Lowercase letters, digits and hyphens, starting with a letter. */
  static String plain(String text) {
    String name = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    name = name.matches("[a-z].*") ? name : "app-" + name;
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))
        .replaceAll("-+$|(?<=-)-", "");
  }
}
