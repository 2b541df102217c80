package dev.skew.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.Events;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/** A run on Kubernetes nodes that a test advances and changes. */
final class PodsRun implements AutoCloseable {
  final KubernetesCluster kubernetes;

  private final LiveRun run;
  private final List<Completion> completions = new ArrayList<>();

  /** Three nodes, and the body of the section. */
  PodsRun(String section) {
    this(3, "", section);
  }

  /**
   * @param rest more groups of nodes, and then other top-level keys
   */
  PodsRun(int nodes, String rest, String section) {
    run = new LiveRun(scenario(nodes, rest, section));
    kubernetes = run.cluster().find(KubernetesCluster.class).orElseThrow();
    run.cluster().observeCompletions((invocation, completion) -> completions.add(completion));
  }

  static String scenario(int nodes, String rest, String section) {
    return "name: test\nduration: 1d\nkubernetes:\n%stopology:\n  nodes:\n    - { role: kubernetes, count: %d }\n%s"
        .formatted(section.indent(2), nodes, rest);
  }

  /** A deployment whose one container has some keys. */
  static String deployment(String name, int replicas, String container) {
    return "{ kind: Deployment, metadata: { name: %s }, spec: { replicas: %d, template: { spec: { containers: [{ %s }] } } } }"
        .formatted(name, replicas, container);
  }

  PodsRun advanceTo(int second) {
    run.advanceTo(second);
    return this;
  }

  PodsRun perform(String line) {
    run.perform(line);
    return this;
  }

  Cluster cluster() {
    return run.cluster();
  }

  ApiObject<?> get(ObjectKind kind, String name) {
    return kubernetes.api().get(new ObjectKey(kind, "default", name));
  }

  PodsRun edit(ObjectKind kind, String name, UnaryOperator<Manifest> change) {
    kubernetes.api().put(change.apply(get(kind, name).manifest()));
    kubernetes.sync();
    return this;
  }

  /** Patches the container of a deployment. */
  PodsRun patch(String name, String yaml) {
    return edit(
        ObjectKind.DEPLOYMENT,
        name,
        manifest -> Edits.container(manifest, name, Trees.copy(YamlData.parse(yaml))));
  }

  /** Oldest first. */
  List<Pod> pods(String workload) {
    return kubernetes.store().all(Pod.class).stream()
        .filter(pod -> pod.workload().name().equals(workload))
        .sorted(Comparator.comparing(Pod::serial))
        .toList();
  }

  Pod newest(String workload) {
    return pods(workload).get(pods(workload).size() - 1);
  }

  /** The state of the newest pod's container, or the reason for it. */
  String state(String workload) {
    ContainerStatus.State state = newest(workload).status().containers().get(0).state();
    if (state instanceof ContainerStatus.Waiting waiting) {
      return waiting.reason();
    }
    return state instanceof ContainerStatus.Terminated end ? end.reason() : "Running";
  }

  ContainerProcess process(Pod pod) {
    return kubernetes.worker(pod).orElseThrow().containers().get(0).process().orElseThrow();
  }

  List<String> messages(String reason) {
    return kubernetes.store().events().list().stream()
        .map(Events.Entry::event)
        .filter(event -> event.reason().equals(reason))
        .map(Event::message)
        .toList();
  }

  /** Advances, and returns the fraction of the users' requests that failed meanwhile. */
  double errorsUntil(int second) {
    completions.clear();
    advanceTo(second);
    assertThat(completions).isNotEmpty();
    return (double) completions.stream().filter(each -> each.outcome() != Outcome.OK).count()
        / completions.size();
  }

  @Override
  public void close() {
    run.close();
  }
}
