package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The ingresses of a draft. The hosts that one controller serves in a namespace fail together, and
 * so share one.
 */
final class Ingresses {
  private static final String FIRST_NAME = "ingress";

  private record Controller(String name, String namespace) {}

  private final Nodes nodes;
  private final Set<String> probedHosts;
  private final Notes notes;
  private final List<Node> all = new ArrayList<>();

  // Neither of these maps is iterated.
  private final Map<String, Node> byHost = new HashMap<>();
  private final Map<Controller, Node> byController = new HashMap<>();

  Ingresses(Nodes nodes, Set<String> probedHosts, Notes notes) {
    this.nodes = nodes;
    this.probedHosts = probedHosts;
    this.notes = notes;
  }

  List<Node> all() {
    return List.copyOf(all);
  }

  /** A probe needs the real paths of its host, which only the first host of an ingress has. */
  boolean isProbed(String host) {
    return probedHosts.contains(host);
  }

  /** Whether a correction leaves out a host, by its name or that of an ingress of its own. */
  boolean isLeftOut(String host) {
    return !host.isEmpty()
        && (nodes.leaveOutIfStated(host) || nodes.leaveOutIfStated(nameOf(host)));
  }

  /** The ingress that serves a route at a host, which is empty for any. */
  Node serving(String host, Inventory.Route route) {
    Node ingress = byHost.get(host);
    if (ingress == null) {
      Controller controller = new Controller(route.controller(), route.namespace());
      Node shared = byController.get(controller);
      ingress = shared == null || isProbed(host) ? create(host) : extend(shared, host);
      byController.putIfAbsent(controller, ingress);
      byHost.put(host, ingress);
    }
    ingress.site = ingress.site.with(route);
    return ingress;
  }

  Node create(String host) {
    String name = all.isEmpty() ? FIRST_NAME : nameOf(host);
    Node node = nodes.add(Component.named(name, 2), Optional.empty(), Node.Role.INGRESS);
    node.site = Site.at(host);
    notes.assume("Added in front of the services, on two machines", node.name);
    all.add(node);
    return node;
  }

  private Node extend(Node ingress, String host) {
    if (!host.isEmpty()) {
      ingress.site = ingress.site.withHost(host);
      nodes.addAlias(nameOf(host), ingress);
      notes.assume(
          "Further hosts of %s, whose paths start with their names".formatted(ingress.name), host);
    }
    return ingress;
  }

  private static String nameOf(String host) {
    return FIRST_NAME + "-" + host.split("\\.", -1)[0];
  }

  /** Makes a proxy of the inputs the ingress. */
  void promote(Node proxy) {
    proxy.becomeIngress();
    all.add(proxy);
    notes.assume("A proxy that becomes the ingress", proxy.name);
  }

  /**
   * Removes those that corrections leave out, or leave without a route. A scenario needs a way in,
   * so the last ones stay, and count as added by the draft.
   *
   * @throws InitException if no route is left
   */
  void prune() {
    List<Node> denied = all.stream().filter(each -> nodes.leaveOutIfStated(each.name)).toList();
    List<Node> routing = all.stream().filter(each -> !each.calls().isEmpty()).toList();
    if (routing.isEmpty()) {
      throw new InitException(
          "the corrections leave no service for users to call; name one with --set NAME=entry, or withdraw one, as in --set NAME=");
    }
    boolean hasOther = !denied.containsAll(routing);
    for (Node each : all()) {
      if (!routing.contains(each) || (hasOther && denied.contains(each))) {
        all.remove(each);
        nodes.remove(each);
        nodes.markLeftOut(each.name);
      } else if (denied.contains(each)) {
        each.isAdded = true;
        notes.assume(
            "Only passes on the requests of users, so its failures are no gaps", each.name);
      }
    }
  }
}
