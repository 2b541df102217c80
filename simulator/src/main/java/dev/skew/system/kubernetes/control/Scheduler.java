package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Binds each new pod to the best node that it fits on. There is no preemption. */
final class Scheduler implements Controller {
  private static final String SOURCE = "default-scheduler";

  /** How often a pod that still fits nowhere is reported again. */
  private static final long RETRY_NANOS = 5 * SimTime.MINUTE;

  private final ObjectStore store;

  Scheduler(ObjectStore store) {
    this.store = store;
  }

  @Override
  public void sync() {
    store.all(Pod.class).stream()
        .filter(pod -> pod.node().isEmpty())
        .sorted(Comparator.comparing(Pod::serial))
        .forEach(this::schedule);
  }

  private void schedule(Pod pod) {
    NodeFit fit = new NodeFit(store, pod);
    List<Node> nodes = store.all(Node.class);
    Optional<String> obstacle = volumeProblem(pod);
    if (nodes.isEmpty() || obstacle.isPresent()) {
      report(
          pod,
          obstacle
              .map(text -> "0/%d nodes are available: %s.".formatted(nodes.size(), text))
              .orElse("no nodes available to schedule pods"));
      return;
    }
    Map<String, Integer> reasons = new TreeMap<>();
    Node best = null;
    double bestScore = 0;
    for (Node node : nodes) {
      List<String> problems = fit.problems(node);
      problems.forEach(problem -> reasons.merge(problem, 1, Integer::sum));
      double score = problems.isEmpty() ? fit.score(node) : 0;
      if (problems.isEmpty() && (best == null || score > bestScore)) {
        best = node;
        bestScore = score;
      }
    }
    if (best == null) {
      report(pod, "0/%d nodes are available: %s.".formatted(nodes.size(), histogram(reasons)));
    } else {
      store.bind(pod, best.name());
      store
          .events()
          .normal(
              pod,
              SOURCE,
              "Scheduled",
              "Successfully assigned %s/%s to %s"
                  .formatted(pod.namespace(), pod.name(), best.name()));
    }
  }

  private static String histogram(Map<String, Integer> reasons) {
    return reasons.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private Optional<String> volumeProblem(Pod pod) {
    for (String name : pod.spec().claims()) {
      Optional<ApiObject<?>> claim = store.find(pod.key().sibling(ObjectKind.CLAIM, name));
      if (claim.isEmpty() || claim.get().isTerminating()) {
        return Optional.of(
            "persistentvolumeclaim \"%s\" %s"
                .formatted(name, claim.isEmpty() ? "not found" : "is being deleted"));
      }
    }
    return Optional.empty();
  }

  private void report(Pod pod, String message) {
    Condition last = pod.condition(Pod.SCHEDULED).orElse(null);
    if (last == null
        || !last.message().equals(message)
        || store.hasPassed(last.updatedNanos() + RETRY_NANOS)) {
      pod.renewCondition(Pod.SCHEDULED, Condition.Status.FALSE, "Unschedulable", message);
      store.events().warning(pod, SOURCE, "FailedScheduling", message);
    }
  }
}
