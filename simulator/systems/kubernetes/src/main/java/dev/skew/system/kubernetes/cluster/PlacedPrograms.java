package dev.skew.system.kubernetes.cluster;

import dev.skew.rehearse.placement.Programs;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Routes to the pods that run the servers of other systems, and rolls out their changes. */
final class PlacedPrograms {
  private final KubernetesCluster kubernetes;
  private final Map<String, Entry> programs = new LinkedHashMap<>();

  private static final class Entry {
    final KubernetesSettings.Use use;
    final Programs provider;
    final Optional<ObjectKey> service;
    final NodeId closed;
    List<NodeId> endpoints = List.of();
    Container deployed;

    Entry(
        KubernetesSettings.Use use, Programs provider, Optional<ObjectKey> service, NodeId closed) {
      this.use = use;
      this.provider = provider;
      this.service = service;
      this.closed = closed;
      this.deployed = use.container();
    }
  }

  PlacedPrograms(KubernetesCluster kubernetes) {
    this.kubernetes = kubernetes;
  }

  /** Its service is the first of the scenario that selects its pods. */
  void add(Placed placed, Programs provider, NodeId closed) {
    KubernetesSettings settings = kubernetes.settings();
    KubernetesSettings.Use use =
        settings.containers().stream()
            .filter(
                each ->
                    KubernetesSettings.isServer(each.workload().key().kind())
                        && each.container().program().equals(placed.program()))
            .findFirst()
            .orElseThrow();
    Optional<Service> service = KubernetesSettings.serviceOf(use, settings.objects());
    service
        .flatMap(PlacedPrograms::targetPort)
        .ifPresent(port -> kubernetes.registry().learnPort(use.container(), port));
    kubernetes.registry().serve(placed.program(), settings.portOf(use));
    programs.put(placed.program(), new Entry(use, provider, service.map(Service::key), closed));
  }

  private static Optional<String> targetPort(Service service) {
    return service.spec().ports().stream().findFirst().map(Service.Port::target);
  }

  private Entry entry(String program) {
    return Objects.requireNonNull(programs.get(program), program);
  }

  List<NodeId> endpoints(String program) {
    return entry(program).endpoints;
  }

  /** The program whose callers use a service. */
  Optional<String> programOf(ObjectKey service) {
    return programs.keySet().stream()
        .filter(each -> entry(each).service.equals(Optional.of(service)))
        .findFirst();
  }

  NodeId closedAddress(String program) {
    return entry(program).closed;
  }

  /** Passes the endpoints of the services on to their callers, as kube-proxy does. */
  void publishEndpoints() {
    programs.forEach(
        (program, entry) ->
            entry.endpoints =
                entry.service.flatMap(key -> kubernetes.store().find(Service.class, key)).stream()
                    .flatMap(
                        service ->
                            service.endpoints().stream().map(pod -> route(service, pod, entry)))
                    .toList());
  }

  /** A pod of another program, or a wrong port, refuses the connection. */
  private NodeId route(Service service, Pod pod, Entry entry) {
    return kubernetes
        .worker(pod)
        .filter(worker -> worker.server().isPresent())
        .filter(
            worker ->
                worker
                    .serverContainer()
                    .filter(own -> own.program().equals(entry.use.container().program()))
                    .filter(
                        own ->
                            targetPort(service)
                                .map(port -> kubernetes.registry().listens(own, port))
                                .orElse(true))
                    .isPresent())
        .map(PodWorker::address)
        .orElse(entry.closed);
  }

  /** Tells the providers about templates that someone else has changed. */
  void reportChanges() {
    programs.forEach(
        (program, entry) ->
            container(entry)
                .filter(now -> !now.equals(entry.deployed))
                .ifPresent(
                    now -> {
                      entry.deployed = now;
                      entry.provider.onChanged(program, now.tag(), literals(now));
                    }));
  }

  private static Map<String, String> literals(Container container) {
    Map<String, String> values = new TreeMap<>();
    container.variables().stream()
        .filter(each -> each.source().isEmpty())
        .forEach(each -> values.put(each.name(), each.value()));
    return values;
  }

  private Optional<Container> container(Entry entry) {
    return kubernetes.store().find(Scalable.class, entry.use.workload().key()).stream()
        .flatMap(workload -> workload.template().spec().containers().stream())
        .filter(each -> each.name().equals(entry.use.container().name()))
        .findFirst();
  }

  Optional<String> tagIfSeamless(String program) {
    Entry entry = entry(program);
    return kubernetes
        .store()
        .find(Deployment.class, entry.use.workload().key())
        .filter(each -> each.maxSurge() > 0 && each.maxUnavailable() == 0)
        .flatMap(each -> container(entry))
        .filter(each -> each.readinessProbe().isPresent())
        .map(Container::tag);
  }

  Optional<String> tagOf(String program) {
    return container(entry(program)).map(Container::tag);
  }

  Optional<String> variableOf(String program, String name) {
    return container(entry(program)).map(each -> literals(each).get(name));
  }

  void setRelease(String program, @Nullable String tag) {
    Container first = entry(program).use.container();
    if (tag != null && !kubernetes.registry().has(program, tag)) {
      kubernetes.registry().publish(program, tag, kubernetes.settings().imageOf(program));
    }
    String image = tag == null ? first.image() : first.imageWithTag(tag);
    edit(
        entry(program),
        manifest -> Edits.container(manifest, first.name(), Trees.map("image", image)));
  }

  void setVariable(String program, String name, @Nullable String value) {
    Entry entry = entry(program);
    String container = entry.use.container().name();
    Optional<Object> first = value == null ? firstVariable(entry, name) : Optional.empty();
    edit(
        entry,
        manifest ->
            first
                .map(
                    item ->
                        Edits.container(
                            manifest,
                            container,
                            Trees.map(
                                "env", List.of(Trees.with(item, List.of("$patch"), "replace")))))
                .orElseGet(() -> Edits.variable(manifest, container, name, value)));
  }

  /** A variable as the scenario's manifest has it. */
  private static Optional<Object> firstVariable(Entry entry, String name) {
    return named(
            entry.use.workload().get("spec", "template", "spec", "containers"),
            entry.use.container().name())
        .flatMap(container -> named(Trees.get(container, "env"), name));
  }

  private static Optional<Object> named(@Nullable Object items, String name) {
    return items instanceof List<?> list
        ? list.stream()
            .filter(each -> name.equals(Trees.get(each, "name")))
            .map(Object.class::cast)
            .findFirst()
        : Optional.empty();
  }

  /** A workload that has been deleted stays so. */
  private void edit(Entry entry, UnaryOperator<Manifest> change) {
    if (container(entry).isPresent()) {
      kubernetes
          .api()
          .put(change.apply(kubernetes.api().get(entry.use.workload().key()).manifest()));
      entry.deployed = container(entry).orElseThrow();
      kubernetes.sync();
    }
  }
}
