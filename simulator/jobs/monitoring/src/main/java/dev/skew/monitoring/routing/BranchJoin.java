package dev.skew.monitoring.routing;

import dev.skew.monitoring.repository.Manifest;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.RoutingBranches;
import dev.skew.observe.pager.TimeInterval;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds one tree from a base and its branches. A name gets a prefix only if several of them have
 * it.
 */
final class BranchJoin {
  private final List<Routing> routings = new ArrayList<>();
  private final List<RoutingSources.Entry> routes = new ArrayList<>();
  private final List<RoutingSources.Entry> inhibitions;
  private final Map<String, RoutingSources.Destination> receivers;
  private final Map<String, Integer> usesOfName = new TreeMap<>();
  private final Set<String> prefixes = new TreeSet<>();

  private BranchJoin(Router base, List<Branch> branches) {
    inhibitions = new ArrayList<>(base.sources().inhibitions());
    receivers = new LinkedHashMap<>(base.sources().receivers());
    countNames(base);
    branches.forEach(each -> countNames(each.content()));
  }

  static Router of(Router base, List<Branch> branches, RoutingBranches.Order order) {
    List<Branch> included =
        branches.stream().filter(each -> each.isIncluded().isPossible()).toList();
    BranchJoin join = new BranchJoin(base, included);
    included.forEach(join::add);
    List<RoutingSources.Entry> routes = new ArrayList<>(base.sources().routes());
    routes.addAll(order.isFirst() ? 1 : routes.size(), join.routes);
    return new Router(
        base.file(),
        RoutingBranches.join(base.routing(), join.routings, order),
        new RoutingSources(routes, join.receivers, join.inhibitions),
        base.isComplete(),
        branches);
  }

  private void countNames(Router tree) {
    Stream<String> intervals =
        tree.routes().stream()
            .flatMap(
                route ->
                    Stream.concat(route.muteIntervals().stream(), route.activeIntervals().stream()))
            .map(TimeInterval::name);
    Stream.concat(tree.routing().receivers().keySet().stream(), intervals)
        .distinct()
        .forEach(name -> usesOfName.merge(name, 1, Integer::sum));
  }

  private void add(Branch branch) {
    String prefix = prefixOf(branch.resource());
    UnaryOperator<String> naming =
        name -> usesOfName.getOrDefault(name, 0) > 1 ? prefix + "/" + name : name;
    Routing written = branch.content().routing();
    Routing renamed = RoutingBranches.rename(written, naming);
    routings.add(
        branch
            .namespace()
            .map(each -> RoutingBranches.restrict(renamed, each.matcher()))
            .orElse(renamed));

    RoutingSources sources = branch.content().sources();
    written
        .receivers()
        .keySet()
        .forEach(name -> receivers.put(naming.apply(name), sources.receiver(name)));
    sources.routes().stream().skip(1).forEach(each -> routes.add(each.onlyIf(branch.isIncluded())));
    sources.inhibitions().forEach(each -> inhibitions.add(each.onlyIf(branch.isIncluded())));
  }

  /** The operator's prefix for receiver names, as far as the resource states it, or its place. */
  private String prefixOf(Manifest resource) {
    String namespace = resource.file().text("metadata", "namespace");
    String name = namespace.isEmpty() ? resource.name() : namespace + "/" + resource.name();
    return prefixes.add(name) ? name : resource.file().origin().toString();
  }
}
