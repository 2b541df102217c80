package dev.skew.rehearse.init.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the services that users call, and puts an ingress before them. */
final class FrontEnds {

  private static final Pattern FRONT = Pattern.compile("front|(^|-)(web|www|webapp|ui|gateway)$");
  private static final Pattern WORKER =
      Pattern.compile("worker|consumer|cron|scheduler|sidekiq|celery|queue|processor|operator");
  private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
  private static final Pattern PATH = Pattern.compile("(/[\\w.-]{1,24}(?![\\w.-])){0,6}");

  /** The part of the requests that goes to a main front end which has others beside it. */
  private static final double MAIN_SHARE = 0.8;

  private final Nodes nodes;
  private final Notes notes;
  private final Map<String, Node> ingresses = new LinkedHashMap<>();

  private FrontEnds(Nodes nodes, Notes notes) {
    this.nodes = nodes;
    this.notes = notes;
  }

  /** The ingresses, one for each public host. */
  static List<Node> find(Inventory inventory, Dependencies stated, Nodes nodes, Notes notes) {
    FrontEnds front = new FrontEnds(nodes, notes);
    inventory.routes().forEach(route -> front.add(route, stated));
    if (front.ingresses.isEmpty()) {
      front.infer(stated);
    } else {
      List<Node> backends =
          front.ingresses.values().stream()
              .flatMap(each -> each.calls.stream())
              .map(each -> each.to)
              .toList();
      front.assumeCallees(front.ranked(backends));
    }
    front.ingresses.values().forEach(FrontEnds::divide);
    return List.copyOf(front.ingresses.values());
  }

  private void add(Inventory.Route route, Dependencies stated) {
    List<Node> backends =
        stated.resolve(route.backend(), route.namespace()).stream()
            .filter(each -> each.role == Node.Role.APPLICATION)
            .toList();
    if (backends.isEmpty()) {
      notes.omit("Routes to backends that are not in the scenario", route.backend());
      return;
    }
    String host = route.host().toLowerCase(Locale.ROOT).replace("*", "www");
    Node ingress = ingress(HOST.matcher(host).matches() ? host : "");
    ingress.hasTls |= route.hasTls();
    Matcher prefix = PATH.matcher(route.path());
    String path = prefix.lookingAt() ? prefix.group().replaceFirst("/?\\.*$", "") : "";
    backends.forEach(each -> route(ingress, path.isEmpty() ? "/" : path, each));
  }

  private Node ingress(String host) {
    return ingresses.computeIfAbsent(
        host,
        absent -> {
          String name = ingresses.isEmpty() ? "ingress" : "ingress-" + host.split("\\.", -1)[0];
          Node node = nodes.add(Component.named(name, 2), Optional.empty(), Node.Role.INGRESS);
          node.host = host;
          notes.assume("Added in front of the services, on two machines", node.name);
          return node;
        });
  }

  /** A backend has one route. If its path is taken, it gets one that is named after it. */
  private static void route(Node ingress, String path, Node backend) {
    String free = path;
    while (ingress.calls.stream().map(each -> each.path).toList().contains(free)) {
      free = free.replaceFirst("/$", "") + "/" + backend.name;
    }
    ingress.call(backend, Node.Basis.ADDRESS, "").path = free;
  }

  private void infer(Dependencies stated) {
    List<Node> fronts = ranked(candidates(stated));
    assumeCallees(fronts);
    Node first = fronts.get(0);
    List<Node> backends = new ArrayList<>(fronts);
    Node ingress;
    if (first.is(Product.Kind.PROXY)
        && !first.calls.isEmpty()
        && nodes.callersOf(first).isEmpty()
        && first.calls.stream().allMatch(each -> each.to.role == Node.Role.APPLICATION)) {
      ingress = first;
      backends.remove(first);
      backends.addAll(0, ranked(first.calls.stream().map(each -> each.to).toList()));
      first.calls.clear();
      first.role = Node.Role.INGRESS;
      ingresses.put("", first);
      notes.assume("A proxy that becomes the ingress", first.name);
    } else {
      ingress = ingress("");
    }
    backends.forEach(each -> route(ingress, "/", each));
    if (backends.size() > 1) {
      notes.assume("The paths of the ingress, and their shares of the requests");
    }
  }

  /** The first kind of evidence that names any application decides. */
  private List<Node> candidates(Dependencies stated) {
    List<Node> applications = nodes.with(Node.Role.APPLICATION);
    List<Node> exposed =
        applications.stream().filter(each -> each.component.listener().isExposed()).toList();
    if (!exposed.isEmpty() || !stated.loadTargets().isEmpty()) {
      return outermost(exposed.isEmpty() ? stated.loadTargets() : exposed);
    }
    List<Node> servers = applications.stream().filter(FrontEnds::isServer).toList();
    List<Node> roots = outermost(servers.isEmpty() ? applications : servers);
    if (roots.isEmpty()) {
      Node web = nodes.add(Component.named("web", 2), Optional.empty(), Node.Role.APPLICATION);
      notes.assume("Added, because the inputs have no application", web.name);
      return List.of(web);
    }
    List<Node> named = roots.stream().filter(FrontEnds::isNamedFront).toList();
    List<Node> fronts = named.isEmpty() ? roots : named;
    fronts.forEach(each -> notes.assume("Nothing is exposed, so users call", each.name));
    return fronts;
  }

  /** Development setups publish every port, so a candidate that another calls is no front end. */
  private List<Node> outermost(List<Node> candidates) {
    List<Node> outer = new ArrayList<>();
    for (Node each : ranked(candidates)) {
      if (outer.stream().noneMatch(other -> other.reach().contains(each))) {
        outer.removeAll(each.reach());
        outer.add(each);
      }
    }
    return outer;
  }

  /** Proxies first, then by name, then by the number of dependencies. */
  private List<Node> ranked(List<Node> candidates) {
    return candidates.stream()
        .distinct()
        .sorted(
            Comparator.comparing((Node each) -> !each.is(Product.Kind.PROXY))
                .thenComparing(each -> !isNamedFront(each))
                .thenComparing(each -> -each.reach().size()))
        .toList();
  }

  private static boolean isNamedFront(Node node) {
    return FRONT.matcher(node.name).find();
  }

  private static boolean isServer(Node node) {
    return !node.component.listener().hosts().isEmpty()
        && !node.is(Product.Kind.FLAGS)
        && !WORKER.matcher(node.name).find();
  }

  /** A front end without any stated call has its addresses in its code. */
  private void assumeCallees(List<Node> fronts) {
    Node main = fronts.get(0);
    if (!main.calls.isEmpty()) {
      return;
    }
    for (Node each : nodes.with(Node.Role.APPLICATION)) {
      if (isServer(each)
          && !fronts.contains(each)
          && nodes.callersOf(each).stream().noneMatch(FrontEnds::isServer)) {
        main.call(each, Node.Basis.ASSUMED, "assumed");
      }
    }
  }

  private static void divide(Node ingress) {
    int routes = ingress.calls.size();
    Optional<Node.Call> main =
        ingress.calls.stream().filter(each -> routes > 1 && isNamedFront(each.to)).findFirst();
    ingress.calls.forEach(
        each -> each.share = main.isEmpty() ? 1.0 / routes : (1 - MAIN_SHARE) / (routes - 1));
    main.ifPresent(each -> each.share = MAIN_SHARE);
  }
}
