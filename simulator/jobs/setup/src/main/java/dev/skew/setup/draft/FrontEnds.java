package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the services that users call, and puts an ingress before them. */
final class FrontEnds {

  private static final Pattern FRONT = Pattern.compile("front|(^|-)(web|www|webapp|ui|gateway)$");
  private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
  private static final Pattern PATH = Pattern.compile("(/[\\w.-]{1,24}(?![\\w.-])){0,6}");

  /** The part of the requests that goes to a main front end which has others beside it. */
  private static final double MAIN_SHARE = 0.8;

  /** With a smaller guess, the loss of a backend could pass for harmless. */
  private static final double LEAST_SHARE = 0.05;

  private static final int MAX_PATHS = 8;

  private final Nodes nodes;
  private final Notes notes;
  private final Ingresses ingresses;

  /** If no input shows an entry, the services that are taken for one, and all that could be. */
  private List<Node> guessedEntries = List.of();

  private List<Node> possibleEntries = List.of();

  /** Takes the hosts that the team's Prometheus probes. */
  FrontEnds(Nodes nodes, Set<String> probedHosts, Notes notes) {
    this.nodes = nodes;
    this.notes = notes;
    this.ingresses = new Ingresses(nodes, probedHosts, notes);
  }

  /** The ingresses, each with at least one route. Call it once. */
  List<Node> find(Inventory inventory, Dependencies stated, CorrectedCalls corrected) {
    inventory.routes().stream()
        .filter(
            route -> !isFallback(route, inventory.routes()) && !ingresses.isLeftOut(hostOf(route)))
        .sorted(Comparator.comparing(route -> !ingresses.isProbed(hostOf(route))))
        .forEach(route -> add(route, stated));
    if (ingresses.all().isEmpty()) {
      infer(stated, inventory.components().stream().anyMatch(ScrapeMatcher::isController));
    } else {
      assumeCalleesOfOnlyBackend();
    }
    routeStatedEntries();
    corrected.apply();
    ingresses.prune();
    ingresses.all().forEach(FrontEnds::divide);
    ingresses.all().forEach(this::askAboutGuesses);
    return ingresses.all();
  }

  private void askAboutGuesses(Node ingress) {
    List<Node> open =
        ingress.calls().stream().filter(each -> !each.isSettled()).map(each -> each.to).toList();
    for (Node backend : open) {
      if (guessedEntries.contains(backend)) {
        notes.ask(
            Weights.ASSUMED_ENTRY,
            "Nothing is exposed, so users call",
            "--set NAME=entry",
            Decisions.entry(possibleEntries),
            backend.ownName);
      }
      if (backend.hasAssumedRoute) {
        notes.ask(
            Weights.ASSUMED_ROUTES,
            "No input has the routes of the ingress, so users call",
            "--set %s=none, or a share such as 20%%"
                .formatted(ingress.pair(open.get(open.size() - 1))),
            Decisions.route(ingress, backend),
            backend.ownName);
      }
    }
  }

  /** A route without a host beside one with a host is a default, or meant for another platform. */
  private static boolean isFallback(Inventory.Route route, List<Inventory.Route> all) {
    return route.host().isEmpty()
        && all.stream()
            .anyMatch(other -> !other.host().isEmpty() && other.backend().equals(route.backend()));
  }

  /** With routes to several services, it is the browser that calls them. */
  private void assumeCalleesOfOnlyBackend() {
    List<Node> backends =
        ingresses.all().stream()
            .flatMap(each -> each.calls().stream())
            .map(each -> each.to)
            .distinct()
            .toList();
    if (backends.size() == 1) {
      assumeCallees(backends);
    }
  }

  /** Gives the first ingress a route to each service that the user has called an entry. */
  private void routeStatedEntries() {
    for (Node entry : nodes.with(Node.Role.APPLICATION)) {
      if (entry.isEntry && ingresses.all().stream().noneMatch(each -> each.calls(entry))) {
        route(ingresses.all().get(0), "/", entry, "");
      }
    }
  }

  private void add(Inventory.Route route, Dependencies stated) {
    List<Node> backends =
        stated.resolve(route.backend(), route.namespace()).stream()
            .filter(each -> each.role() == Node.Role.APPLICATION)
            .toList();
    if (backends.isEmpty()) {
      notes.omit("Routes to backends that are not in the scenario", route.backend());
      return;
    }
    Node ingress = ingresses.serving(hostOf(route), route);
    Matcher prefix = PATH.matcher(route.path());
    String path =
        ingress.site.prefixOf(hostOf(route))
            + (prefix.lookingAt() ? prefix.group().replaceFirst("/?\\.*$", "") : "");
    for (Node backend : backends) {
      ingress.addCall(Call.of(backend, Call.Basis.ADDRESS, "").at(route.source()));
      route(ingress, path.isEmpty() ? "/" : path, backend, route.name());
    }
  }

  /** Returns an empty string for any host, and for one that a scenario cannot have. */
  private static String hostOf(Inventory.Route route) {
    String host = route.host().toLowerCase(Locale.ROOT).replace("*", "www");
    return HOST.matcher(host).matches() ? host : "";
  }

  /** If the path is taken, a backend without a route gets one that is named after it. */
  private static void route(Node ingress, String path, Node backend, String name) {
    Map<String, String> own = ingress.addCall(backend, Call.Basis.ADDRESS, "").paths;
    List<String> taken =
        ingress.calls().stream().flatMap(each -> each.paths.keySet().stream()).toList();
    String free = path;
    while (taken.contains(free)) {
      free = free.replaceFirst("/$", "") + "/" + backend.name;
    }
    if (own.isEmpty() || (free.equals(path) && own.size() < MAX_PATHS)) {
      own.put(free, name);
    }
  }

  /** The ingress stands for a deployed controller and gets its metrics, so no proxy replaces it. */
  private void infer(Dependencies stated, boolean hasController) {
    List<Node> fronts = ranked(candidates(stated));
    // A gateway that states no call finds its backends at run time, although they publish ports.
    if (isGateway(fronts.get(0)) && statesNoCall(fronts.get(0)) && !fronts.get(0).isEntry) {
      fronts = fronts.subList(0, 1);
    }
    assumeCallees(fronts);
    Node first = fronts.get(0);
    List<Node> backends = new ArrayList<>(fronts);
    Node ingress;
    if (!hasController
        && first.is(Product.Kind.PROXY)
        && !backendsOf(first).isEmpty()
        && nodes.callersOf(first).isEmpty()) {
      ingress = first;
      backends.remove(first);
      backends.addAll(0, ranked(backendsOf(first)));
      keepRoutes(first, backends);
      ingresses.promote(first);
    } else {
      ingress = ingresses.create("");
      ingress.isAdded = !hasController;
    }
    backends.forEach(each -> route(ingress, "/", each, ""));
    if (backends.size() > 1) {
      backends.forEach(each -> each.hasAssumedRoute = !each.isEntry);
    }
  }

  /** Leaves a proxy the stated shares and the evidence of its calls to backends, in their order. */
  private void keepRoutes(Node proxy, List<Node> backends) {
    List<Call> calls = new ArrayList<>(proxy.takeCalls());
    for (Call call : calls) {
      if (call.isSettled() && (call.isOptional || !backends.contains(call.to))) {
        Decisions.askAboutInapplicable(proxy.pair(call.to), CorrectedCalls.ONLY_ROUTES, notes);
      }
      call.isOptional = false;
    }
    calls.removeIf(each -> !backends.contains(each.to));
    calls.sort(
        Comparator.comparing((Call each) -> !each.isShareStated)
            .thenComparing(each -> backends.indexOf(each.to)));
    for (Call call : calls) {
      Call.Basis basis = call.basis == Call.Basis.CORRECTION ? call.basis : Call.Basis.ADDRESS;
      proxy.addCall(
          call.isShareStated ? call : Call.of(call.to, basis, call.evidence).at(call.source));
    }
  }

  private static List<Node> backendsOf(Node proxy) {
    return proxy.calls().stream()
        .map(each -> each.to)
        .filter(each -> each.role() == Node.Role.APPLICATION && !each.isAuxiliary())
        .toList();
  }

  private static boolean isGateway(Node node) {
    return node.is(Product.Kind.PROXY) || node.name.endsWith("gateway");
  }

  private static boolean statesNoCall(Node node) {
    return node.calls().stream().allMatch(each -> each.to.isAuxiliary());
  }

  /** The first kind of evidence that names any application decides. */
  private List<Node> candidates(Dependencies stated) {
    List<Node> applications =
        nodes.with(Node.Role.APPLICATION).stream().filter(each -> !each.isJob).toList();
    if (applications.stream().anyMatch(each -> each.isEntry)) {
      return applications.stream().filter(each -> each.isEntry).toList();
    }
    List<Node> exposed =
        applications.stream()
            .filter(each -> each.component.listener().isExposed() && each.isServer())
            .toList();
    if (!exposed.isEmpty() || !stated.loadTargets().isEmpty()) {
      return outermost(exposed.isEmpty() ? stated.loadTargets() : exposed);
    }
    List<Node> servers = applications.stream().filter(Node::isServer).toList();
    List<Node> roots = outermost(servers.isEmpty() ? applications : servers);
    if (roots.isEmpty()) {
      Node web = nodes.add(Component.named("web", 2), Optional.empty(), Node.Role.APPLICATION);
      web.isAdded = true;
      notes.assume("Added, because the inputs have no application", web.name);
      return List.of(web);
    }
    List<Node> named = roots.stream().filter(FrontEnds::isNamedFront).toList();
    guessedEntries = named.isEmpty() ? roots : named;
    possibleEntries = Stream.concat(guessedEntries.stream(), servers.stream()).distinct().toList();
    return guessedEntries;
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

  static boolean isNamedFront(Node node) {
    return FRONT.matcher(node.name).find();
  }

  /** A front end without any stated call has its addresses in its code. */
  private void assumeCallees(List<Node> fronts) {
    Node main = fronts.get(0);
    if (!statesNoCall(main)) {
      return;
    }
    for (Node each : nodes.with(Node.Role.APPLICATION)) {
      if (each.isServer()
          && !fronts.contains(each)
          && nodes.callersOf(each).stream().noneMatch(Node::isServer)) {
        main.addCall(each, Call.Basis.ASSUMED, "assumed");
      }
    }
  }

  /** The routes without a stated share divide what the others leave. */
  private static void divide(Node ingress) {
    List.copyOf(ingress.calls()).stream()
        .filter(each -> each.paths.isEmpty())
        .forEach(each -> route(ingress, "/", each.to, ""));
    List<Call> open = ingress.calls().stream().filter(each -> !each.isShareStated).toList();
    double stated =
        ingress.calls().stream()
            .filter(each -> each.isShareStated)
            .mapToDouble(each -> each.share)
            .sum();
    double rest = Math.max(Call.OCCASIONAL_SHARE, 1 - stated);
    guessShares(open, rest);
    double sum = ingress.calls().stream().mapToDouble(each -> each.share).sum();
    ingress.calls().forEach(each -> each.share /= sum);
  }

  /** Gives most of a share to the main front end, and the least to documentation and tools. */
  private static void guessShares(List<Call> routes, double total) {
    List<Call> usual =
        routes.stream().allMatch(FrontEnds::isSideRoute)
            ? routes
            : routes.stream().filter(each -> !isSideRoute(each)).toList();
    Optional<Call> main =
        usual.stream()
            .filter(each -> isNamedFront(each.to))
            .min(Comparator.comparing(each -> !each.paths.containsKey("/")));
    List<Call> busiest = main.map(List::of).orElse(usual);
    double least = Math.min(LEAST_SHARE, 1.0 / routes.size());
    double left = 1;
    for (Call each : routes) {
      if (!busiest.contains(each)) {
        double share =
            usual.contains(each) ? Math.max(least, (1 - MAIN_SHARE) / (usual.size() - 1)) : least;
        each.share = total * share;
        left -= share;
      }
    }
    for (Call each : busiest) {
      each.share = total * left / busiest.size();
    }
  }

  private static boolean isSideRoute(Call route) {
    return Words.SIDE.areIn(route.to.name)
        || route.paths.keySet().stream().allMatch(Words.SIDE::areIn);
  }
}
