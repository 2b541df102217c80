package dev.skew.observe.pager;

import dev.skew.kernel.text.Problem;
import dev.skew.observe.pager.Route.Grouping;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Joins routing resources to a base configuration, as the Prometheus Operator does ({@code
 * pkg/alertmanager/amcfg.go}).
 *
 * <p>A branch is a routing whose root stands for that of the base, and has the route of the
 * resource as its only child.
 */
public final class RoutingBranches {
  /** The receiver of a root that is not known. */
  public static final String OUTSIDE = "(outside these resources)";

  /** The grouping of a route that sets nothing, until its branch is joined to a base. */
  static final Grouping UNSET = new Grouping(Set.of(), /* isByAll= */ false, -1, -1, -1);

  private int routeCount;

  /**
   * Where the routes of branches go among the children of the root, and whether they must continue.
   */
  public enum Order {
    /** The order of the Prometheus Operator. */
    FIRST_AND_CONTINUED,
    /** The default of the VictoriaMetrics operator. */
    LAST_AND_CONTINUED,
    LAST;

    public boolean isFirst() {
      return this == FIRST_AND_CONTINUED;
    }
  }

  private RoutingBranches() {}

  static Routing branch(
      Optional<Route> route, List<Inhibition> inhibitions, Map<String, Receiver> receivers) {
    return new Routing(root(OUTSIDE, route.stream().toList()), inhibitions, receivers, List.of());
  }

  /** A base that gives every alert to one receiver. */
  public static Routing base(Receiver receiver, List<Problem> notes) {
    return new Routing(
        root(receiver.name(), List.of()), List.of(), Map.of(receiver.name(), receiver), notes);
  }

  private static Route root(String receiver, List<Route> children) {
    return new Route(
        0, receiver, List.of(), false, Grouping.DEFAULT, List.of(), List.of(), children);
  }

  /** Adds a matcher to the route of a branch, and to both sides of its inhibitions. */
  public static Routing restrict(Routing branch, LabelMatcher matcher) {
    UnaryOperator<List<LabelMatcher>> add =
        own -> Stream.concat(own.stream(), Stream.of(matcher)).distinct().toList();
    return branch(
        routeOf(branch)
            .map(route -> route.matching(add.apply(route.matchers()), route.isContinued())),
        branch.inhibitions().stream()
            .map(
                rule ->
                    new Inhibition(
                        add.apply(rule.source()), add.apply(rule.target()), rule.equal()))
            .toList(),
        branch.receivers());
  }

  /** Gives the receivers and the time intervals of a branch other names. */
  public static Routing rename(Routing branch, UnaryOperator<String> naming) {
    Map<String, Receiver> receivers = new LinkedHashMap<>();
    for (Receiver each : branch.receivers().values()) {
      String name = naming.apply(each.name());
      receivers.put(name, new Receiver(name, each.integrations(), each.labels(), each.isPager()));
    }
    return branch(
        routeOf(branch).map(route -> rename(route, naming)), branch.inhibitions(), receivers);
  }

  private static Route rename(Route route, UnaryOperator<String> naming) {
    UnaryOperator<TimeInterval> renamed =
        each -> new TimeInterval(naming.apply(each.name()), each.periods());
    return new Route(
        route.id(),
        naming.apply(route.receiver()),
        route.matchers(),
        route.isContinued(),
        route.grouping(),
        route.muteIntervals().stream().map(renamed).toList(),
        route.activeIntervals().stream().map(renamed).toList(),
        route.routes().stream().map(child -> rename(child, naming)).toList());
  }

  /** The inhibitions of the branches come after those of the base. */
  public static Routing join(Routing base, List<Routing> branches, Order order) {
    Route root = base.root();
    List<Route> children = new ArrayList<>();
    List<Inhibition> inhibitions = new ArrayList<>(base.inhibitions());
    Map<String, Receiver> receivers = new LinkedHashMap<>(base.receivers());
    for (Routing branch : branches) {
      routeOf(branch)
          .map(
              route ->
                  inherit(
                      route.matching(route.matchers(), order != Order.LAST || route.isContinued()),
                      root.grouping()))
          .ifPresent(children::add);
      inhibitions.addAll(branch.inhibitions());
      receivers.putAll(branch.receivers());
    }
    children.addAll(order.isFirst() ? children.size() : 0, root.routes());
    return new Routing(
        new RoutingBranches().number(root.placed(0, root.grouping(), children)),
        inhibitions,
        receivers,
        base.notes());
  }

  private static Optional<Route> routeOf(Routing branch) {
    return branch.root().routes().stream().findFirst();
  }

  private static Route inherit(Route route, Grouping parent) {
    Grouping own = route.grouping();
    Grouping byLabels = own.labels().isEmpty() ? parent : own;
    Grouping grouping =
        new Grouping(
            byLabels.labels(),
            byLabels.isByAll(),
            own.waitMillis() < 0 ? parent.waitMillis() : own.waitMillis(),
            own.intervalMillis() < 0 ? parent.intervalMillis() : own.intervalMillis(),
            own.repeatMillis() < 0 ? parent.repeatMillis() : own.repeatMillis());
    return route.placed(
        route.id(),
        grouping,
        route.routes().stream().map(child -> inherit(child, grouping)).toList());
  }

  private Route number(Route route) {
    int id = routeCount++;
    return route.placed(id, route.grouping(), route.routes().stream().map(this::number).toList());
  }
}
