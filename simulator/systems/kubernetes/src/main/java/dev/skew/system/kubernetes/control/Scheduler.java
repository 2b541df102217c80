package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    Map<Object, String> failures = new HashMap<>(); // never iterated
    store.all(Pod.class).stream()
        .filter(pod -> pod.node().isEmpty())
        .sorted(Comparator.comparing(Pod::serial))
        .forEach(pod -> schedule(pod, failures));
  }

  /**
   * Binds a pod, or reports why it cannot.
   *
   * @param failures the messages since the last binding, so that equal pods are tried only once
   */
  private void schedule(Pod pod, Map<Object, String> failures) {
    Object needs = List.of(pod.namespace(), pod.labels(), pod.spec());
    Optional.ofNullable(failures.get(needs))
        .or(() -> tryToBind(pod))
        .ifPresentOrElse(
            failure -> {
              failures.put(needs, failure);
              report(pod, failure);
            },
            failures::clear);
  }

  /** Returns the reason for a failure. */
  private Optional<String> tryToBind(Pod pod) {
    List<Node> nodes = store.all(Node.class);
    Optional<String> obstacle = volumeProblem(pod);
    if (nodes.isEmpty()) {
      return Optional.of("no nodes available to schedule pods");
    }
    if (obstacle.isPresent()) {
      return Optional.of(unavailable(nodes, obstacle.get()) + " not found");
    }
    NodeFit fit = new NodeFit(store, pod);
    Optional<Node> best =
        nodes.stream()
            .filter(node -> fit.problems(node).isEmpty())
            .max(Comparator.comparing(fit::score));
    best.ifPresent(node -> bind(pod, node));
    return best.isPresent() ? Optional.empty() : Optional.of(explain(fit, nodes));
  }

  private void bind(Pod pod, Node node) {
    store.bind(pod, node.name());
    String message =
        "Successfully assigned %s/%s to %s".formatted(pod.namespace(), pod.name(), node.name());
    store.events().normal(pod, SOURCE, "Scheduled", message);
  }

  /** All pods have the same priority, so none is a victim. */
  private static String explain(NodeFit fit, List<Node> nodes) {
    Stream<String> problems = nodes.stream().flatMap(node -> fit.problems(node).stream());
    Stream<String> preemption =
        nodes.stream()
            .map(
                node ->
                    fit.fitsAlone(node)
                        ? "No preemption victims found for incoming pod"
                        : "Preemption is not helpful for scheduling");
    return unavailable(nodes, histogram(problems))
        + " no new claims to deallocate, preemption: "
        + unavailable(nodes, histogram(preemption));
  }

  private static String unavailable(List<Node> nodes, String reasons) {
    return "0/%d nodes are available: %s.".formatted(nodes.size(), reasons);
  }

  private static String histogram(Stream<String> reasons) {
    return reasons
        .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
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
