package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** {@code kubectl drain} on a simulated cluster. */
final class Drain {

  static final Options OPTIONS =
      ApiClient.OPTIONS
          .values("--grace-period", "--timeout", "--pod-selector", "--skip-wait-for-delete-timeout")
          .flags(
              "--force",
              "--ignore-daemonsets",
              "--delete-emptydir-data --delete-local-data",
              "--disable-eviction");

  private static final long RETRY_NANOS = 5 * SimTime.SECOND;

  private final ApiClient client;
  private final Request request;
  private final String node;
  private final Predicate<Resource> selector;
  private final OptionalInt grace;
  private final long skipNanos;
  private final long timeoutNanos;

  /** The pods that remain, each with the time of its next eviction. */
  private final Map<Pod, Long> pending = new LinkedHashMap<>();

  private long deadlineNanos;

  private Drain(ApiClient client, String node) {
    this.client = client;
    this.request = client.request();
    this.node = node;
    this.selector = Selectors.labels(request.args().value("--pod-selector", ""));
    this.grace = request.seconds("--grace-period");
    this.skipNanos = request.seconds("--skip-wait-for-delete-timeout").orElse(0) * SimTime.SECOND;
    this.timeoutNanos = request.deadlineNanos(ClusterRollouts.MAX_WAIT) - request.nowNanos();
  }

  /** Cordons all nodes before it drains the first. */
  static Turn run(ApiClient client, List<String> words) {
    List<Drain> drains =
        client.request().nodes(words).stream().map(each -> new Drain(client, each.name())).toList();
    return Request.thenShown(
        new NodeCommands(client).cordon(words, /* cordons= */ true),
        () -> Request.eachShown(drains, Drain::start));
  }

  private List<Pod> pods() {
    ObjectStore store = client.cluster().store();
    ClusterObjects objects = new ClusterObjects(store, new Times(request.hosts().premises()));
    return store.podsOn(node).stream()
        .filter(pod -> !isSkipped(pod) && selector.test(objects.resource(pod)))
        .sorted(Comparator.comparing(Pod::key))
        .toList();
  }

  private Turn start() {
    List<Pod> pods = pods();
    String bare = names(pods, pod -> pod.owner().isEmpty());
    String local =
        names(
            pods,
            pod -> !JsonPath.select(".spec.volumes[*].emptyDir", pod.manifest().tree()).isEmpty());
    List<String> errors = new ArrayList<>();
    if (!local.isEmpty() && !request.args().has("--delete-emptydir-data")) {
      errors.add(
          "cannot delete Pods with local storage (use --delete-emptydir-data to override): "
              + local);
    }
    if (!bare.isEmpty() && !request.args().has("--force")) {
      errors.add( // the real message repeats these words
          "cannot delete cannot delete Pods that declare no controller (use --force to override): "
              + bare);
    }
    if (!errors.isEmpty()) {
      return fail("", errors);
    }
    if (client.isDryRun()) {
      return Turn.print(
          pods.stream()
                  .map(pod -> evicting(pod) + client.dryRunSuffix() + "\n")
                  .collect(Collectors.joining())
              + drained());
    }
    deadlineNanos = request.nowNanos() + timeoutNanos;
    pods.forEach(pod -> pending.put(pod, request.nowNanos()));
    String warning =
        bare.isEmpty() ? "" : "Warning: deleting Pods that declare no controller: " + bare + "\n";
    return new Turn.Output(new ShellAnswer("", warning, 0), this::step);
  }

  private static String names(List<Pod> pods, Predicate<Pod> test) {
    return pods.stream()
        .filter(pod -> !pod.hasEnded())
        .filter(test)
        .map(pod -> pod.namespace() + "/" + pod.name())
        .collect(Collectors.joining(", "));
  }

  /** A pod on a lost node stays until the node returns. */
  private boolean isSkipped(Pod pod) {
    return skipNanos > 0
        && pod.isTerminating()
        && request.nowNanos() - pod.deletionNanos().getAsLong() > skipNanos;
  }

  private static String evicting(Pod pod) {
    return "evicting pod " + pod.namespace() + "/" + pod.name();
  }

  private String drained() {
    return "node/" + node + " drained" + client.dryRunSuffix();
  }

  private Turn step() {
    List<Pod> due =
        pending.entrySet().stream()
            .filter(each -> each.getValue() <= request.nowNanos())
            .map(Map.Entry::getKey)
            .toList();
    return Request.each(due, this::evict)
        .andThen(
            answer ->
                answer.exitCode() == 0 ? new Turn.Output(answer, this::await) : Turn.done(answer));
  }

  private Turn evict(Pod pod) {
    boolean deletes = request.args().has("--disable-eviction");
    ObjectKey address = client.address(pod.key());
    pending.put(pod, Long.MAX_VALUE);
    if (!pod.exists()) {
      return Turn.print("");
    }
    try {
      return deletes
          ? client.perform(new KubeAction.Delete(address, grace), "")
          : client.perform(new KubeAction.Evict(address, grace), evicting(pod));
    } catch (ApiException e) {
      boolean retries = e.reason() == StatusReason.TooManyRequests;
      pending.put(pod, request.nowNanos() + RETRY_NANOS);
      String error =
          evictionError(pod) + (retries ? " (will retry after 5s): " : ": ") + e.getMessage();
      return Turn.done(
          ShellAnswer.of(evicting(pod)).then(ShellAnswer.failure(retries ? 0 : 1, error)));
    }
  }

  private static String evictionError(Pod pod) {
    return "error when evicting pods/\"%s\" -n \"%s\"".formatted(pod.name(), pod.namespace());
  }

  private Turn await() {
    StringBuilder text = new StringBuilder();
    for (Pod pod : List.copyOf(pending.keySet())) {
      if (!pod.exists() || isSkipped(pod)) {
        pending.remove(pod);
        text.append(
            pod.key() + (request.args().has("--disable-eviction") ? " deleted\n" : " evicted\n"));
      }
    }
    return new Turn.Output(
        ShellAnswer.of(text.toString()),
        () -> {
          if (pending.isEmpty()) {
            return Turn.print(drained());
          }
          return request.nowNanos() < deadlineNanos
              ? new Turn.Sleep(Duration.ofSeconds(1), this::step)
              : timeOut();
        });
  }

  private Turn timeOut() {
    String cause =
        ": global timeout reached: "
            + request.args().value("--timeout", ClusterRollouts.MAX_WAIT.toMinutes() + "m");
    List<String> errors =
        pending.keySet().stream()
            .map(
                pod ->
                    (pod.isTerminating()
                            ? "error when waiting for pod \"%s\" in namespace \"%s\" to terminate"
                                .formatted(pod.name(), pod.namespace())
                            : evictionError(pod))
                        + cause)
            .toList();
    String pods =
        pending.keySet().stream().map(pod -> pod.key() + "\n").collect(Collectors.joining());
    return fail(
        "There are pending pods in node \"%s\" when an error occurred: %s\n%s"
            .formatted(node, summary(errors), pods),
        errors);
  }

  private static String summary(List<String> errors) {
    return errors.size() == 1 ? errors.get(0) : errors.toString();
  }

  private Turn fail(String before, List<String> errors) {
    return Turn.fail(
        1,
        "%serror: unable to drain node \"%s\" due to error: %s, continuing command...\nThere are pending nodes to be drained:\n %s\n%s"
            .formatted(before, node, summary(errors), node, String.join("\n", errors)));
  }
}
