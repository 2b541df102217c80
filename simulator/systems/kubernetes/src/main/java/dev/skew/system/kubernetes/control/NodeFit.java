package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.Constraints;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Taint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The scheduler's filters and scores for one pod. */
final class NodeFit {
  /** What a pod without requests counts as in scores. */
  private static final Resources NOMINAL = new Resources(100, 200L << 20);

  private final Pod pod;
  private final Constraints constraints;
  private final Map<Node, List<Pod>> residents = new LinkedHashMap<>();

  /** By rule, the number of pods that it concerns in each topology domain. Never iterated. */
  private final Map<Object, Map<String, Integer>> counts = new HashMap<>();

  /** The labels of the nodes on which other pods do not allow it. Never iterated. */
  private final Set<Map.Entry<String, String>> forbidden = new HashSet<>();

  NodeFit(ObjectStore store, Pod pod) {
    this.pod = pod;
    this.constraints = pod.spec().constraints();
    for (Node node : store.all(Node.class)) {
      List<Pod> pods = store.podsOn(node.name()).stream().filter(each -> !each.hasEnded()).toList();
      residents.put(node, pods);
      for (Pod other : pods) {
        for (Constraints.AntiAffinity term : other.spec().constraints().antiAffinities()) {
          String domain = node.labels().get(term.topologyKey());
          if (term.weight() == 0
              && domain != null
              && other.namespace().equals(pod.namespace())
              && term.pods().matches(pod.labels())) {
            forbidden.add(Map.entry(term.topologyKey(), domain));
          }
        }
      }
    }
  }

  private List<Pod> podsOn(Node node) {
    return residents.getOrDefault(node, List.of());
  }

  /** The reasons of the first filter that rejects a node; empty if the pod fits. */
  List<String> problems(Node node) {
    Optional<String> own = nodeProblem(node);
    if (own.isPresent()) {
      return List.of(own.get());
    }
    List<String> lacking = lacking(node);
    return lacking.isEmpty() ? neighborProblem(node).stream().toList() : lacking;
  }

  /** Whether the pod would fit on a node without the pods that are there. */
  boolean fitsAlone(Node node) {
    Resources own = pod.spec().requests();
    Resources all = node.status().allocatable();
    return nodeProblem(node).isEmpty()
        && own.milliCpu() <= all.milliCpu()
        && own.memoryBytes() <= all.memoryBytes()
        && (!lacking(node).isEmpty() || !lacksSpreadLabel(node));
  }

  private Optional<String> nodeProblem(Node node) {
    if (node.spec().isUnschedulable()
        && !tolerates(new Taint(Taint.UNSCHEDULABLE, "", Taint.NO_SCHEDULE))) {
      return Optional.of("node(s) were unschedulable");
    }
    if (node.taints().stream()
        .anyMatch(taint -> !taint.effect().equals(Taint.PREFER_NO_SCHEDULE) && !tolerates(taint))) {
      return Optional.of("node(s) had untolerated taint(s)");
    }
    return constraints.selects(node)
        ? Optional.empty()
        : Optional.of("node(s) didn't match Pod's node affinity/selector");
  }

  /** Memory pressure repels only the pods that request nothing. */
  private boolean tolerates(Taint taint) {
    return constraints.tolerates(taint)
        || (taint.key().equals(Taint.MEMORY_PRESSURE) && !pod.spec().isBestEffort());
  }

  private List<String> lacking(Node node) {
    Resources own = pod.spec().requests();
    Resources total =
        podsOn(node).stream().map(each -> each.spec().requests()).reduce(own, Resources::plus);
    List<String> lacking = new ArrayList<>();
    if (podsOn(node).size() >= node.status().maxPods()) {
      lacking.add("Too many pods");
    }
    if (own.milliCpu() > 0 && total.milliCpu() > node.status().allocatable().milliCpu()) {
      lacking.add("Insufficient cpu");
    }
    if (own.memoryBytes() > 0 && total.memoryBytes() > node.status().allocatable().memoryBytes()) {
      lacking.add("Insufficient memory");
    }
    return lacking;
  }

  private boolean lacksSpreadLabel(Node node) {
    return constraints.spreads().stream()
        .anyMatch(each -> each.isRequired() && !node.labels().containsKey(each.topologyKey()));
  }

  private Optional<String> neighborProblem(Node node) {
    if (lacksSpreadLabel(node)) {
      return Optional.of(
          "node(s) didn't match pod topology spread constraints (missing required label)");
    }
    for (Constraints.Spread spread : constraints.spreads()) {
      if (spread.isRequired()
          && skew(spread, node) + (spread.pods().matches(pod.labels()) ? 1 : 0)
              > spread.maxSkew()) {
        return Optional.of("node(s) didn't match pod topology spread constraints");
      }
    }
    if (constraints.antiAffinities().stream()
        .anyMatch(term -> term.weight() == 0 && neighbors(term, node) > 0)) {
      return Optional.of("node(s) didn't match pod anti-affinity rules");
    }
    return node.labels().entrySet().stream().anyMatch(forbidden::contains)
        ? Optional.of("node(s) didn't satisfy existing pods anti-affinity rules")
        : Optional.empty();
  }

  private int neighbors(Constraints.AntiAffinity term, Node node) {
    return counts
        .computeIfAbsent(
            term,
            absent ->
                count(
                    term.topologyKey(), any -> true, other -> term.pods().matches(other.labels())))
        .getOrDefault(node.labels().getOrDefault(term.topologyKey(), ""), 0);
  }

  /** How many more pods the domain of a node has than the emptiest one. */
  private int skew(Constraints.Spread spread, Node node) {
    Map<String, Integer> domains =
        counts.computeIfAbsent(
            spread,
            absent ->
                count(
                    spread.topologyKey(),
                    constraints::selects,
                    other -> other.isActive() && spread.pods().matches(other.labels())));
    return domains.getOrDefault(node.labels().getOrDefault(spread.topologyKey(), ""), 0)
        - domains.values().stream().min(Integer::compare).orElse(0);
  }

  private Map<String, Integer> count(
      String topologyKey, Predicate<Node> nodes, Predicate<Pod> pods) {
    Map<String, Integer> domains = new TreeMap<>();
    residents.forEach(
        (node, own) -> {
          String domain = node.labels().get(topologyKey);
          if (domain != null && nodes.test(node)) {
            long matching =
                own.stream()
                    .filter(each -> each.namespace().equals(pod.namespace()))
                    .filter(pods)
                    .count();
            domains.merge(domain, (int) matching, Integer::sum);
          }
        });
    return domains;
  }

  /**
   * Higher for a node with free resources and few pods of the same workload. It ranks nodes by the
   * criteria of the default plugins, without their exact formulas.
   */
  double score(Node node) {
    Resources used =
        podsOn(node).stream()
            .map(NodeFit::nominalRequests)
            .reduce(nominalRequests(pod), Resources::plus);
    Resources all = node.status().allocatable();
    double score =
        -50.0 * used.milliCpu() / all.milliCpu() - 50.0 * used.memoryBytes() / all.memoryBytes();
    if (constraints.spreads().isEmpty() && pod.owner().orElse(null) instanceof Scalable) {
      score -=
          50
              * podsOn(node).stream()
                  .filter(each -> each.isActive() && each.owner().equals(pod.owner()))
                  .count();
    }
    for (Constraints.Spread spread : constraints.spreads()) {
      score -= 100 * skew(spread, node);
    }
    for (Constraints.AntiAffinity term : constraints.antiAffinities()) {
      score -= (100 + term.weight()) * neighbors(term, node);
    }
    return score - 300 * node.taints().stream().filter(taint -> !tolerates(taint)).count();
  }

  private static Resources nominalRequests(Pod pod) {
    return pod.spec().isBestEffort() ? NOMINAL : pod.spec().requests();
  }
}
