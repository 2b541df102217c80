package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.monitor.AddedClients;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.kubectl.PodTemplate;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import dev.skew.system.kubernetes.api.ChangeCause;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.world.version.Version;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A deployment or a stateful set.
 *
 * @param role the role of its pods; empty for a client program that a fault has started
 * @param pods empty if they are not simulated
 */
record Workload(
    Hosts hosts, KubeWorkload status, String role, List<KubePod> pods, long createdNanos) {

  /** Servers hide a client program of the same name. */
  static List<Workload> all(Hosts hosts) {
    KubernetesApi api = hosts.premises().kubernetes();
    Map<String, Workload> all = new LinkedHashMap<>();
    for (KubeWorkload each : api.workloads()) {
      List<KubePod> pods =
          api.pods().stream().filter(pod -> pod.owner().equals(each.name())).toList();
      String role = pods.isEmpty() ? Topology.CLIENT : pods.get(0).container();
      all.put(each.name(), new Workload(hosts, each, role, pods, 0));
    }
    Map<String, Long> clients =
        hosts.premises().find(AddedClients.class).map(AddedClients::addedClients).orElse(Map.of());
    clients.forEach(
        (name, since) -> {
          KubeWorkload status = new KubeWorkload(name, true, 1, 1, 1, 1, name, name);
          all.putIfAbsent(name, new Workload(hosts, status, "", List.of(), since));
        });
    return List.copyOf(all.values());
  }

  /** The deployment through which clients write, even if a service of the same name hides it. */
  static Workload front(Hosts hosts) {
    KubeWorkload status = hosts.premises().kubernetes().workloads().get(0);
    return new Workload(hosts, status, Topology.CLIENT, List.of(), 0);
  }

  static Workload of(Hosts hosts, Resource resource) {
    return all(hosts).stream()
        .filter(each -> each.kind() == resource.kind() && each.name().equals(resource.name()))
        .findFirst()
        .orElseThrow(
            () ->
                KubectlException.error(
                    "expected a deployment or a stateful set, got " + resource.reference()));
  }

  String name() {
    return status.name();
  }

  boolean hasNameOfFront() {
    return name().equals(KubernetesApi.FRONT);
  }

  Kind kind() {
    return status.isDeployment() ? Kind.DEPLOYMENT : Kind.STATEFUL_SET;
  }

  ObjectKey key() {
    return MachineObjects.key(kind().stored().orElseThrow(), name());
  }

  String container() {
    return pods.isEmpty() ? name() : role;
  }

  WorkloadProvider provider() {
    return WorkloadProvider.of(role);
  }

  Map<String, String> environment() {
    return provider().environment(hosts, name());
  }

  /**
   * One entry of the rollout history.
   *
   * @param template empty if the pods are not simulated
   * @param cause the change that first produced it
   */
  record Revision(String image, Optional<PodTemplate> template, String cause) {
    Map<String, String> variables() {
      return template.map(PodTemplate::variables).orElse(Map.of());
    }
  }

  /** The revisions by number. A return to an earlier template renumbers its revision. */
  NavigableMap<Integer, Revision> revisions() {
    NavigableMap<Integer, Revision> revisions = new TreeMap<>();
    Map<PodTemplate, Revision> known = new HashMap<>(); // never iterated
    List<PodTemplate> templates = templates();
    for (int i = 0; i < templates.size(); i++) {
      PodTemplate before = templates.get(Math.max(0, i - 1));
      Revision revision = known.computeIfAbsent(templates.get(i), each -> revision(before, each));
      revisions.values().removeIf(each -> each.template().equals(revision.template()));
      revisions.put(i + 1, signed(revision, i));
    }
    if (revisions.isEmpty()) {
      String image = "registry.example/" + name() + ":latest";
      revisions.put(1, signed(new Revision(image, Optional.empty(), "image " + image), 0));
    }
    return revisions;
  }

  private Revision signed(Revision revision, int index) {
    if (!status.isDeployment() || !hosts.premises().hasChangeAuthors()) {
      return revision;
    }
    String author =
        provider().isByOnCall(hosts, name(), index) ? ChangeCause.ON_CALL : ChangeCause.PIPELINE;
    return new Revision(
        revision.image(),
        revision.template(),
        new ChangeCause(revision.cause(), author).toString());
  }

  private List<PodTemplate> templates() {
    List<PodTemplate> rolledOut = provider().templates(hosts, name());
    return !rolledOut.isEmpty()
        ? rolledOut
        : pods.stream()
            .map(pod -> hosts.machine(pod.id()).version())
            .distinct()
            .sorted()
            .map(version -> new PodTemplate(version, Map.of()))
            .toList();
  }

  private Revision revision(PodTemplate before, PodTemplate template) {
    String image = image(template.version());
    List<String> changed = PodTemplate.differences(before.variables(), template.variables());
    String cause =
        changed.isEmpty() || !before.version().equals(template.version())
            ? "image " + image
            : "env " + String.join(" ", changed);
    return new Revision(image, Optional.of(template), cause);
  }

  private String image(Version version) {
    return "registry.example/" + container() + ":" + version;
  }

  /** The image of its pod template. */
  String image() {
    return revisions().lastEntry().getValue().image();
  }

  /** The command that stops it, if it is a client program. */
  Optional<String> stopCommand() {
    return role.isEmpty()
        ? hosts.premises().find(AddedClients.class).map(each -> each.stopCommand(name()))
        : Optional.empty();
  }
}
