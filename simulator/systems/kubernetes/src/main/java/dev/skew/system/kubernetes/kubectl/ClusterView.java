package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A simulated cluster. */
record ClusterView(KubernetesCluster cluster, Hosts hosts, Times times) implements View {

  static final String VERSION = "v1.34.3";

  /** A command that changes something. */
  private record Command(Options options, BiFunction<ApiClient, List<String>, Turn> body) {}

  private static final Map<String, Command> COMMANDS = new LinkedHashMap<>();

  static {
    add("apply", Creation.APPLY, (client, words) -> new Creation(client).fromFiles("apply", words));
    add(
        "replace",
        Creation.APPLY,
        (client, words) -> new Creation(client).fromFiles("replace", words));
    add("diff", Differences.OPTIONS, (client, words) -> new Differences(client).run(words));
    add("create", Creation.CREATE, (client, words) -> new Creation(client).create(words));
    add("autoscale", Creation.AUTOSCALE, (client, words) -> new Creation(client).autoscale(words));
    add("scale", Updates.SCALE, (client, words) -> new Updates(client).scale(words));
    add("patch", Updates.PATCH, (client, words) -> new Updates(client).patch(words));
    add("label", Updates.LABEL, (client, words) -> new Updates(client).mark("labels", words));
    add(
        "annotate",
        Updates.LABEL,
        (client, words) -> new Updates(client).mark("annotations", words));
    add("set", SetCommands.OPTIONS, (client, words) -> new SetCommands(client).run(words));
    add(
        "rollout",
        ClusterRollouts.OPTIONS,
        (client, words) -> new ClusterRollouts(client).run(words));
    add("delete", Deletion.OPTIONS, (client, words) -> new Deletion(client).run(words));
    add(
        "cordon",
        ApiClient.OPTIONS,
        (client, words) -> new NodeCommands(client).cordon(words, /* cordons= */ true));
    add(
        "uncordon",
        ApiClient.OPTIONS,
        (client, words) -> new NodeCommands(client).cordon(words, /* cordons= */ false));
    add("taint", NodeCommands.TAINT, (client, words) -> new NodeCommands(client).taint(words));
    add("drain", Drain.OPTIONS, Drain::run);
    add(
        "run",
        PodNetwork.RUN,
        (client, words) -> PodNetwork.run(client.request(), client.cluster(), words));
    add(
        "debug",
        PodNetwork.DEBUG,
        (client, words) -> PodNetwork.debug(client.request(), client.cluster(), words));
  }

  private static void add(
      String name, Options options, BiFunction<ApiClient, List<String>, Turn> body) {
    COMMANDS.put(name, new Command(options, body));
  }

  @Override
  public String version() {
    return VERSION;
  }

  @Override
  public String namespace() {
    return cluster.settings().namespace();
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.values());
  }

  @Override
  public List<Resource> list(Kind kind) {
    return kind == Kind.INGRESS
        ? new Ingresses(cluster, hosts, times).list()
        : new ClusterObjects(cluster.store(), times).list(kind);
  }

  @Override
  public String example(Kind kind) {
    return list(kind).stream().map(Resource::name).findFirst().orElse("NAME");
  }

  @Override
  public String fieldHint(String format, List<Resource> resources) {
    return "";
  }

  @Override
  public ObjectStore store() {
    return cluster.store();
  }

  /**
   * Prefers a pod that is ready, then one that has started, and then the one that restarts most.
   */
  @Override
  public Resource podOf(Resource workload, String typed) {
    ApiObject<?> object = workload.key().flatMap(cluster.store()::find).orElse(null);
    List<Pod> pods;
    if (object instanceof Service service) {
      pods = cluster.store().all(Pod.class).stream().filter(service::selects).toList();
    } else if (object instanceof Job job) {
      pods = job.dependents(Pod.class);
    } else if (object instanceof Scalable scalable) {
      pods = scalable.pods();
    } else {
      throw KubectlException.error(
          "expected a pod, a service or a workload other than a cron job, got " + typed);
    }
    return pods.stream()
        .min(
            Comparator.comparing((Pod pod) -> !pod.isReady())
                .thenComparing(Pod::isTerminating)
                .thenComparing(pod -> pod.status().phase() == Pod.Phase.PENDING)
                .thenComparing(pod -> -pod.restarts()))
        .map(new ClusterObjects(cluster.store(), times)::resource)
        .orElseThrow(() -> KubectlException.error(workload.reference() + " has no pods"));
  }

  private Pod pod(Resource resource) {
    return (Pod) cluster.api().get(resource.key().orElseThrow());
  }

  @Override
  public boolean isReachable(Resource resource) {
    String node = resource.kind() == Kind.POD ? pod(resource).node() : resource.name();
    return node.isEmpty() || cluster.kubelet(node).filter(cluster::isConnected).isPresent();
  }

  @Override
  public ContainerLog log(Resource pod, String container) {
    return new PodLog(cluster, times, pod(pod), container);
  }

  @Override
  public Map<String, Resources> usage(Resource resource) {
    Pod pod = pod(resource);
    Map<String, Resources> used = new LinkedHashMap<>();
    if (pod.spec().containers().size() == 1) {
      cluster.usage(pod).ifPresent(total -> used.put(pod.spec().containers().get(0).name(), total));
      return used;
    }
    cluster.usage(pod).flatMap(total -> cluster.worker(pod)).stream()
        .flatMap(worker -> worker.containers().stream())
        .flatMap(container -> container.process().stream())
        .forEach(
            each ->
                used.put(
                    each.spec().name(),
                    new Resources(
                        Math.round(each.cgroup().lastCores() * 1000), each.memoryBytes())));
    return used;
  }

  @Override
  public Turn exec(Request request, Resource pod, String container, List<String> command) {
    PodShell shell = PodShell.open(cluster, pod(pod), container);
    return new Turn.Output(
        new ShellAnswer("", request.containerHint(pod), 0),
        () -> KubectlException.guard(() -> shell.run(request, command)));
  }

  @Override
  public List<String> changes() {
    return List.copyOf(COMMANDS.keySet());
  }

  @Override
  public Options options(String command) {
    return COMMANDS.containsKey(command) ? COMMANDS.get(command).options() : Request.GLOBAL;
  }

  @Override
  public Turn change(Request request, String command, List<String> words) {
    return Objects.requireNonNull(COMMANDS.get(command))
        .body()
        .apply(new ApiClient(request, cluster), words);
  }

  /** Namespaces after {@code -n}, names after a kind, and otherwise kinds and workloads. */
  @Override
  public List<String> candidates(List<String> before) {
    String last = before.get(before.size() - 1);
    int option = Math.max(before.lastIndexOf("-n"), before.lastIndexOf("--namespace"));
    String namespace =
        option >= 0 && option + 1 < before.size() ? before.get(option + 1) : namespace();
    List<ObjectKey> keys =
        cluster.store().all().stream()
            .map(ApiObject::key)
            .filter(key -> !key.kind().isNamespaced() || key.namespace().equals(namespace))
            .toList();
    if (last.matches("-f|--filename") && !before.contains("logs")) {
      return List.of();
    }
    Optional<ObjectKind> kind = kindAfter(last);
    if (kind.isPresent()) {
      return keys.stream().filter(key -> key.kind() == kind.get()).map(ObjectKey::name).toList();
    }
    Stream<String> others;
    if (before.contains("logs") || before.contains("exec") || before.contains("debug")) {
      others = keys.stream().filter(key -> key.kind() == ObjectKind.POD).map(ObjectKey::name);
    } else if (last.matches("get|describe|delete|patch|label|annotate")) {
      others = kinds().stream().map(Kind::plural);
    } else {
      others = Stream.empty();
    }
    Stream<String> workloads =
        keys.stream()
            .filter(
                key -> !key.kind().templatePath().isEmpty() && key.kind() != ObjectKind.REPLICA_SET)
            .map(ObjectKey::toString);
    return last.matches("rollout|set|create|apply|top|taint")
        ? List.of()
        : Stream.concat(others, workloads).toList();
  }

  private static Optional<ObjectKind> kindAfter(String last) {
    if (last.matches("-n|--namespace")) {
      return Optional.of(ObjectKind.NAMESPACE);
    }
    return last.matches("(un)?cordon|drain")
        ? Optional.of(ObjectKind.NODE)
        : ObjectKind.named(last);
  }
}
