package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ConfigData;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Probe;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.KubeFaults.Break;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.system.kubernetes.node.ImageSpec;
import dev.skew.world.fault.FaultScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Derives the damage of a mistake from the current state of a workload, and changes nothing. */
final class MistakePlanner {
  private static final String MISSPELLED_PATH = "/helthz";
  private static final String NEW_VARIABLE = "API_TOKEN";
  private static final String NEW_KEY = "api-token";
  private static final String QUOTA_NAME = "pod-limit";
  private static final String COPY_NAME = "preview";
  private static final String COPY_TAG = "test";
  private static final long DEFAULT_COPIES = 10;
  private static final long DEFAULT_LEAK_BYTES = 1 << 20;
  private static final long DEFAULT_BUSY_MILLI_CPU = 1_000;
  private static final Duration FOREVER = Duration.ofDays(3_650);

  private final KubernetesCluster kubernetes;
  private final FaultScope scope;
  private final ObjectStore store;
  private final Break fault;
  private final ApiObject<?> workload;
  private final Container container;
  private final ImageSpec image;

  /**
   * @throws ApiException if the workload does not exist
   */
  MistakePlanner(KubernetesCluster kubernetes, FaultScope scope, Break fault) {
    this.kubernetes = kubernetes;
    this.scope = scope;
    this.store = kubernetes.store();
    this.fault = fault;
    this.workload = kubernetes.api().get(fault.key(kubernetes.settings()));
    this.container = ((Templated) workload).template().spec().containers().get(0);
    this.image =
        kubernetes
            .registry()
            .find(container)
            .orElse(kubernetes.settings().imageOf(container.program()));
  }

  /**
   * @throws SelectionRefusedException if the mistake would have no effect
   */
  Damage plan() {
    if (workload instanceof Scalable servers && servers.replicas() == 0) {
      throw KubeRefusal.KUBE_NO_PODS.exception(workload);
    }
    return switch (fault.mistake()) {
      case WRONG_IMAGE -> release(unusedTag("-rc"));
      case CRASHING_IMAGE ->
          publish(
              image.exiting(
                  Duration.ofSeconds(1), 2, "invalid memory address or nil pointer dereference"));
      case LEAKING_IMAGE ->
          publish(
              image.using(
                  image.milliCpu(),
                  image.memoryBytes(),
                  image.leakedBytes() + fault.amountOr(DEFAULT_LEAK_BYTES)));
      case BUSY_IMAGE ->
          publish(
              image.using(
                  image.milliCpu() + fault.amountOr(DEFAULT_BUSY_MILLI_CPU),
                  image.memoryBytes(),
                  image.leakedBytes()));
      case HEAVY_IMAGE ->
          publish(
              image.using(
                  image.milliCpu(),
                  image.memoryBytes() + fault.amountOr(image.memoryBytes()),
                  image.leakedBytes()));
      case HANGING_IMAGE -> publish(image.exiting(FOREVER, 0, image.error()));
      case MISSING_KEY -> missingKey();
      case READINESS_PROBE -> probe("readinessProbe", container.readinessProbe());
      case LIVENESS_PROBE -> probe("livenessProbe", container.livenessProbe());
      case MEMORY_LIMIT, CPU_LIMIT -> lowLimit(fault.mistake().unit());
      case MEMORY_REQUEST, CPU_REQUEST -> highRequest(fault.mistake().unit());
      case QUOTA -> quota();
      case STRAY_COPY -> strayCopy();
      case WRONG_SELECTOR -> wrongSelector();
      case STALE_SECRET -> new SecretRotation(kubernetes, scope).plan(workload);
      case SUSPENSION -> patch(workload, Trees.nest(List.of("spec", "suspend"), true));
      case DELETION -> Damage.of(new Change(workload.key(), workload.manifest(), null), "");
    };
  }

  private static Damage patch(ApiObject<?> object, Object patch) {
    return Damage.of(Change.of(object.manifest(), object.manifest().patched(patch)), "");
  }

  /** Edits the first container of the template. */
  private Damage edit(String cause, Map<String, Object> patch) {
    if ((workload instanceof Deployment deployment && deployment.spec().isPaused())
        || (workload instanceof StatefulSet set
            && set.spec().partition().orElse(set.replicas()) >= set.replicas())) {
      throw KubeRefusal.KUBE_NO_ROLLOUT.exception(workload);
    }
    Manifest before = workload.manifest();
    return Damage.of(Change.of(before, Edits.container(before, container.name(), patch)), cause);
  }

  private String unusedTag(String suffix) {
    String prefix =
        container.tag().replaceFirst("-(rc|hotfix)[0-9]+$", "").replace(':', '-') + suffix;
    int number = 1;
    while (kubernetes.registry().has(container.program(), prefix + number)) {
      number++;
    }
    return prefix + number;
  }

  private Damage release(String tag) {
    return edit("release " + tag, Trees.map("image", container.imageWithTag(tag)));
  }

  private Damage publish(ImageSpec spec) {
    String tag = unusedTag("-hotfix");
    return release(tag).and(() -> kubernetes.registry().publish(container.program(), tag, spec));
  }

  /**
   * A new variable refers to a key that nobody has added to the container's secret or config map.
   */
  private Damage missingKey() {
    ObjectKey source =
        container.variables().stream()
            .flatMap(each -> each.source().stream())
            .map(each -> workload.key().sibling(each.kind(), each.name()))
            .findFirst()
            .orElse(workload.key().sibling(ObjectKind.CONFIG_MAP, container.name() + "-config"));
    BooleanSupplier hasKey =
        () ->
            store
                .find(ConfigData.class, source)
                .filter(data -> data.spec().containsKey(NEW_KEY))
                .isPresent();
    if (hasKey.getAsBoolean()) {
      throw KubeRefusal.KUBE_ALREADY_BROKEN.exception(workload);
    }
    Object reference =
        Trees.map(
            source.kind() == ObjectKind.SECRET ? "secretKeyRef" : "configMapKeyRef",
            Trees.map("name", source.name(), "key", NEW_KEY));
    Object variable = Trees.map("$patch", "replace", "name", NEW_VARIABLE, "valueFrom", reference);
    return edit("add " + NEW_VARIABLE, Trees.map("env", List.of(variable))).harmlessWhen(hasKey);
  }

  private Damage probe(String field, Optional<Probe> old) {
    String port =
        Stream.concat(
                Stream.concat(old.stream(), container.probes().stream()).map(Probe::port),
                container.ports().values().stream())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("8080");
    Map<String, Object> probe =
        Trees.map(
            "httpGet",
            Trees.map(
                "path",
                MISSPELLED_PATH,
                "port",
                port.matches("[0-9]{1,5}") ? Long.valueOf(port) : port));
    Stream.of("exec", "tcpSocket", "grpc").forEach(other -> probe.put(other, YamlData.Null.VALUE));
    return edit("update the health checks", Trees.map(field, probe));
  }

  /** The default is half of what the container needs. */
  private Damage lowLimit(Mistake.Unit unit) {
    long usage = usage(unit);
    long limit = fault.amountOr(Math.max(1, usage / 2));
    long old = unit.of(container.limits());
    if (old > 0 && limit >= old) {
      throw KubeRefusal.KUBE_AMOUNT_TOO_HIGH.exception(workload, unit.format(old), "limit");
    }
    // The usage of a service depends on its load, and comes in bursts.
    boolean isSteady =
        image.leakedBytes() == 0
            && Placed.in(scope).stream()
                .noneMatch(each -> each.program().equals(container.program()));
    if (isSteady && limit >= usage) {
      throw KubeRefusal.KUBE_AMOUNT_TOO_HIGH.exception(workload, unit.format(usage), "usage");
    }
    return resources(unit, Math.min(limit, unit.of(container.requests())), limit);
  }

  /** The highest usage among its containers, as a mean since their start for CPU. */
  private long usage(Mistake.Unit unit) {
    List<Pod> pods = workload instanceof Scalable servers ? servers.pods() : List.of();
    return pods.stream()
        .flatMap(pod -> kubernetes.worker(pod).stream())
        .flatMap(worker -> worker.containers().get(0).process().stream())
        .map(process -> new Resources(meanMilliCpu(process), process.memoryBytes()))
        .map(unit::of)
        .reduce(unit.of(new Resources(image.milliCpu(), image.memoryBytes())), Math::max);
  }

  private long meanMilliCpu(ContainerProcess process) {
    long nanos = Math.max(SimTime.SECOND, store.nowNanos() - Math.max(0, process.startedNanos()));
    return (long) (process.cgroup().cpuSeconds() * 1e12 / nanos);
  }

  /** The default is twice the capacity of the largest node. */
  private Damage highRequest(Mistake.Unit unit) {
    long largest =
        store.all(Node.class).stream()
            .mapToLong(node -> unit.of(node.status().capacity()))
            .max()
            .orElse(1);
    long request = fault.amountOr(2 * largest);
    long old = unit.of(container.requests());
    if (request <= old) {
      throw KubeRefusal.KUBE_AMOUNT_TOO_LOW.exception(workload, unit.format(old));
    }
    long limit = unit.of(container.limits());
    return resources(unit, request, limit == 0 ? 0 : Math.max(limit, request));
  }

  /** Sets the request and the limit, as far as they differ from the current ones. */
  private Damage resources(Mistake.Unit unit, long request, long limit) {
    Map<String, Object> amounts = Trees.map();
    if (request != unit.of(container.requests())) {
      amounts.put("requests", Trees.map(unit.resource(), unit.format(request)));
    }
    if (limit != unit.of(container.limits())) {
      amounts.put("limits", Trees.map(unit.resource(), unit.format(limit)));
    }
    return edit("adjust the resources", Trees.map("resources", amounts));
  }

  /** A quota affects only new pods, so a routine restart of the workload follows it. */
  private Damage quota() {
    long pods =
        store.inNamespace(Pod.class, workload.namespace()).stream()
            .filter(pod -> pod.isActive() && pod.workload() instanceof Scalable)
            .count();
    ObjectKey key = workload.key().sibling(ObjectKind.QUOTA, QUOTA_NAME);
    if (store.find(key).isPresent()) {
      throw KubeRefusal.KUBE_ALREADY_BROKEN.exception(workload);
    }
    Object spec =
        Trees.nest(List.of("hard", "pods"), Long.toString(Math.max(0, pods - fault.amountOr(1))));
    Damage damage =
        Damage.of(new Change(key, null, Manifest.of(key, Map.of(), Map.of(), spec)), "");
    return workload instanceof CronJob
        ? damage
        : damage.and(
            () ->
                kubernetes
                    .api()
                    .put(Edits.restart(workload.manifest(), store.secondsAt(store.nowNanos()))));
  }

  /** A deployment whose pods serve nothing, and have the resources of the workload's container. */
  private Damage strayCopy() {
    ObjectKey key = workload.key().sibling(ObjectKind.DEPLOYMENT, COPY_NAME);
    if (store.find(key).isPresent()) {
      throw KubeRefusal.KUBE_ALREADY_BROKEN.exception(workload);
    }
    Object original =
        ((List<?>)
                Objects.requireNonNull(
                    workload.manifest().get("spec", "template", "spec", "containers")))
            .get(0);
    Object copy =
        Trees.map(
            "name",
            COPY_NAME,
            "image",
            "registry.example/" + COPY_NAME + ":" + COPY_TAG,
            "resources",
            Trees.copy(Trees.get(original, "resources")));
    Object labels = Trees.map("app", COPY_NAME);
    Object spec =
        Trees.map(
            "replicas", fault.amountOr(DEFAULT_COPIES),
            "selector", Trees.map("matchLabels", labels),
            "template",
                Trees.map(
                    "metadata",
                    Trees.map("labels", labels),
                    "spec",
                    Trees.map("containers", List.of(copy))));
    ImageSpec idle = ImageSpec.DEFAULT.using(ImageSpec.DEFAULT.milliCpu(), image.memoryBytes(), 0);
    return Damage.of(new Change(key, null, Manifest.of(key, Map.of(), Map.of(), spec)), "")
        .and(() -> kubernetes.registry().publish(COPY_NAME, COPY_TAG, idle));
  }

  private Damage wrongSelector() {
    Map<String, String> labels = ((Templated) workload).template().labels();
    Service service =
        store.all(Service.class).stream()
            .filter(each -> each.selects(workload.namespace(), labels))
            .findFirst()
            .orElseThrow(() -> KubeRefusal.KUBE_NOT_SELECTED.exception(workload));
    String label =
        Trees.copy(service.manifest().get("spec", "selector")).keySet().iterator().next();
    return patch(
            service, Trees.nest(List.of("spec", "selector", label), labels.get(label) + "-svc"))
        .harmlessWhen(() -> !service.endpoints().isEmpty());
  }
}
