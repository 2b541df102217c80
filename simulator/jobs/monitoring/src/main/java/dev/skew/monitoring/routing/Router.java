package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.RoutingBranches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The routing tree of one Alertmanager, with the places of its parts. */
public final class Router {
  private final ConfigFile file;
  private final Routing routing;
  private final RoutingSources sources;
  private final Conclusion isComplete;
  private final List<Branch> branches;

  /**
   * A route that notifies its receiver of an alert: certainly, or depending on something unknown.
   */
  public record Match(Route route, boolean isCertain) {}

  Router(
      ConfigFile file,
      Routing routing,
      RoutingSources sources,
      Conclusion isComplete,
      List<Branch> branches) {
    this.file = file;
    this.routing = routing;
    this.sources = sources;
    this.isComplete = isComplete;
    this.branches = List.copyOf(branches);
  }

  /** A tree that has only a root, whose receiver has no known integration. */
  static Router ofRoot(ConfigFile place, String receiver, Conclusion isComplete) {
    Conclusion delivers = isComplete.answer() == Answer.YES ? Conclusion.no() : isComplete;
    RoutingSources sources =
        new RoutingSources(
            List.of(new RoutingSources.Entry(place.origin(), Conclusion.YES)),
            Map.of(receiver, new RoutingSources.Destination(place.origin(), List.of(), delivers)),
            List.of());
    return new Router(
        place,
        RoutingBranches.base(new Receiver(receiver, List.of()), List.of()),
        sources,
        isComplete,
        List.of());
  }

  /** The base configuration, or the resource that stands for it. */
  public ConfigFile file() {
    return file;
  }

  public Routing routing() {
    return routing;
  }

  RoutingSources sources() {
    return sources;
  }

  /** Unknown if the Alertmanager can have further routes. */
  public Conclusion isComplete() {
    return isComplete;
  }

  /** Returns false if only branches are known. */
  public boolean hasBase() {
    return !routing.root().receiver().equals(RoutingBranches.OUTSIDE);
  }

  /**
   * All branches, including those that the tree lacks because they are refused or no Alertmanager
   * selects them.
   */
  public List<Branch> branches() {
    return branches;
  }

  /** Whether a container is an Alertmanager that is started with this file. */
  public boolean isRunBy(Container container) {
    return runs(container, file.id());
  }

  public static boolean runs(Container container, String id) {
    return container.pathsOf(id).contains(container.configurationPath());
  }

  public Origin originOf(Route route) {
    return sources.routes().get(route.id()).origin();
  }

  public Origin originOf(Receiver receiver) {
    return sources.receiver(receiver.name()).origin();
  }

  /** The source of each inhibition, in the order of {@link Routing#inhibitions}. */
  public List<RoutingSources.Entry> inhibitionSources() {
    return sources.inhibitions();
  }

  /** Whether the tree has a route, with just the matchers that are known. */
  public Conclusion applies(Route route) {
    return sources.routes().get(route.id()).applies();
  }

  public Part part() {
    return partOf(file);
  }

  static Part partOf(ConfigFile base) {
    return new Part(Part.Kind.ALERTMANAGER, base.origin(), "");
  }

  public Part partOf(Route route) {
    return new Part(Part.Kind.ROUTE, originOf(route), file.origin() + " " + route.id());
  }

  /** Whether the receiver of a route has an integration. */
  public Answer delivers(Route route) {
    return deliveryOf(route).answer();
  }

  public Conclusion deliveryOf(Route route) {
    return sources.receiver(route.receiver()).delivers();
  }

  public List<Integration> integrationsOf(String receiver) {
    return sources.receiver(receiver).integrations();
  }

  /** Each parent before its children. */
  public List<Route> routes() {
    return withDescendants(routing.root()).toList();
  }

  public static Stream<Route> withDescendants(Route route) {
    return Stream.concat(
        Stream.of(route), route.routes().stream().flatMap(Router::withDescendants));
  }

  /** The routes that can take an alert; at least one. */
  public List<Match> route(PartialLabels alert) {
    List<Match> matches = new ArrayList<>();
    collect(routing.root(), Answer.YES, alert, matches);
    return matches;
  }

  /** The receivers of some matches that have an integration. */
  public List<String> receiversOf(List<Match> matches) {
    return matches.stream()
        .map(Match::route)
        .filter(route -> delivers(route) == Answer.YES)
        .map(Route::receiver)
        .distinct()
        .toList();
  }

  private void collect(Route route, Answer isEntered, PartialLabels alert, List<Match> matches) {
    if (isEntered == Answer.NO) {
      return;
    }
    Answer reachesNextChild = isEntered;
    Answer staysHere = isEntered;
    for (Route child : route.routes()) {
      Answer fits = alert.satisfy(child.matchers()).and(applies(child).answer());
      collect(child, reachesNextChild.and(fits), alert, matches);
      staysHere = staysHere.and(fits.not());
      if (!child.isContinued()) {
        reachesNextChild = reachesNextChild.and(fits.not());
      }
    }
    if (staysHere.isPossible()) {
      matches.add(new Match(route, staysHere == Answer.YES));
    }
  }
}
