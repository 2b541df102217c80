package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.init.ZoneDemand;
import dev.skew.system.kubernetes.api.Scalable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the workloads, services and routes of manifests, as written or as kubectl prints them. */
public final class ManifestPlatform implements Platform {

  private static final int MAX_OBJECTS = 10_000;
  private static final int MAX_WORKLOADS = 300;

  /** The kinds whose pods keep running. All but stateful sets are drafted as deployments. */
  private static final List<String> WORKLOADS =
      List.of(
          "Deployment",
          "StatefulSet",
          "Rollout",
          "DeploymentConfig",
          "ReplicaSet",
          "ReplicationController",
          "Pod");

  /** The kinds that are used, or that have no bearing on a run. */
  private static final Pattern EXPECTED =
      Pattern.compile(
          "Service|ConfigMap|Secret|CronJob|HorizontalPodAutoscaler|PodDisruptionBudget|Namespace"
              + "|PersistentVolume(Claim)?|ServiceAccount|(Cluster)?Role(Binding)?|Endpoint(s|Slice)"
              + "|Event|ControllerRevision|Gateway|IngressClass|PrometheusRule|VMRule|Kustomization"
              + "|HelmRelease|(Git|Helm|OCI)Repository");

  private final Sources sources = new Sources();
  private int objects;

  @Override
  public boolean accept(YamlValue document) {
    String kind = document.textAt("kind");
    if (kind.isEmpty() || document.textAt("apiVersion").isEmpty()) {
      return false;
    }
    if (++objects > MAX_OBJECTS) {
      throw new InitException(
          "the manifests have more than %d objects; name those of one application"
              .formatted(MAX_OBJECTS));
    }
    sources.add(Source.of(document));
    return true;
  }

  @Override
  public void describe(Inventory inventory, Notes notes) {
    if (WORKLOADS.stream().mapToInt(kind -> sources.ofKind(kind).size()).sum() > MAX_WORKLOADS) {
      throw new InitException(
          "the manifests have more than %d workloads; name those of one application"
              .formatted(MAX_WORKLOADS));
    }
    for (String kind : sources.kinds()) {
      List<Source> all = sources.ofKind(kind);
      if (WORKLOADS.contains(kind)) {
        all.forEach(each -> describe(each, inventory, notes));
      } else if (Routes.KINDS.contains(kind)) {
        all.forEach(each -> Routes.describe(each, inventory));
      } else if (kind.equals("Job") || kind.equals("DaemonSet")) {
        all.forEach(each -> notes.omit("Jobs that run once, and daemon sets", each.name()));
      } else if (!EXPECTED.matcher(kind).matches()) {
        notes.omit("Objects of these kinds", kind);
      }
    }
    for (Source service : sources.ofKind("Service")) {
      String target = service.value().textAt("spec", "externalName").toLowerCase(Locale.ROOT);
      if (!target.isEmpty()) {
        inventory.alias(service.name(), target);
      }
    }
    sources
        .duplicates()
        .forEach(each -> notes.omit("Patches and further definitions of", each.toString()));
  }

  private void describe(Source workload, Inventory inventory, Notes notes) {
    YamlValue value = workload.value();
    if (value.at("metadata", "annotations", "helm.sh/hook") != null
        || value.textAt("spec", "restartPolicy").matches("Never|OnFailure")) {
      notes.omit("Jobs that run once, and daemon sets", workload.name());
      return;
    }
    if (workload.name().isEmpty() || !Sources.isComplete(workload)) {
      notes.omit("Workloads without a name or an image", workload.toString());
      return;
    }
    YamlValue main = workload.containers().get(0);
    Optional<Source> autoscaler = sources.autoscalerOf(workload);
    Component component =
        new Component(
            workload.name(),
            workload.namespace(),
            main.textAt("image"),
            replicas(workload, autoscaler),
            listener(workload),
            PodSettings.of(workload, sources, notes),
            List.of(),
            Optional.of(
                new Component.Container(
                    Amounts.of(main).usableCores(autoscaler.isPresent()),
                    Stream.of("readinessProbe", "startupProbe", "livenessProbe")
                        .map(probe -> main.textAt(probe, "httpGet", "path"))
                        .toList(),
                    mostReplicas(workload, autoscaler))));
    inventory.add(component);
  }

  /** An autoscaler raises the count to its minimum. */
  private static int replicas(Source workload, Optional<Source> autoscaler) {
    int given = count(workload.value().at("spec", "replicas"));
    return given == 0
        ? 0
        : Math.max(
            given, autoscaler.map(each -> count(each.value().at("spec", "minReplicas"))).orElse(1));
  }

  /** The replicas of a workload at the maximum of its autoscaler, during a rollout. */
  private static int mostReplicas(Source workload, Optional<Source> autoscaler) {
    int most =
        Math.max(
            replicas(workload, autoscaler),
            autoscaler.map(each -> count(each.value().at("spec", "maxReplicas"))).orElse(0));
    String surge = workload.value().textAt("spec", "strategy", "rollingUpdate", "maxSurge");
    if (workload.kind().equals("StatefulSet")
        || workload.value().textAt("spec", "strategy", "type").equals("Recreate")) {
      return most;
    }
    int percent = surge.matches("\\d{1,3}%") ? Integer.parseInt(surge.replace("%", "")) : 25;
    return most
        + (surge.matches("\\d{1,3}") ? Integer.parseInt(surge) : (most * percent + 99) / 100);
  }

  static int count(@Nullable YamlValue value) {
    if (value == null || value.isEmpty()) {
      return 1;
    }
    if (value.textAt().matches("\\d{1,4}")
        && Integer.parseInt(value.textAt()) <= Scalable.MAX_REPLICAS) {
      return Integer.parseInt(value.textAt());
    }
    value.reject("must be a number from 0 to " + Scalable.MAX_REPLICAS);
    return 1;
  }

  private Component.Listener listener(Source workload) {
    List<Source> services = sources.servicesOf(workload);
    List<Integer> ports =
        Stream.concat(
                workload.containers().get(0).itemsAt("ports").stream(),
                services.stream().flatMap(each -> each.value().itemsAt("spec", "ports").stream()))
            .map(each -> each.textAt("containerPort") + each.textAt("port"))
            .filter(port -> port.matches("\\d{1,5}"))
            .map(Integer::valueOf)
            .toList();
    List<String> hosts = services.stream().map(Source::name).distinct().toList();
    boolean isUnknown = sources.ofKind("Service").isEmpty();
    return new Component.Listener(
        isUnknown ? List.of(workload.name()) : hosts,
        ports,
        services.stream()
            .anyMatch(
                each -> each.value().textAt("spec", "type").matches("LoadBalancer|NodePort")));
  }

  @Override
  public ZoneDemand zonesOf(Component component) {
    return new ZoneRules(sourceOf(component)).demand(component.replicas());
  }

  @Override
  public Layout layOut(List<Hosted> workloads, String namespace, Notes notes) {
    return layOut(workloads, namespace, List.of(), notes);
  }

  @Override
  public Layout layOut(List<Hosted> workloads, String namespace, List<String> zones, Notes notes) {
    Map<Source, Hosted> hosted = new LinkedHashMap<>();
    for (Hosted each : workloads) {
      hosted.put(sourceOf(each.component()), each);
    }
    return new ClusterDraft(sources, hosted, namespace, zones, notes).layout();
  }

  private Source sourceOf(Component component) {
    return WORKLOADS.stream()
        .flatMap(kind -> sources.ofKind(kind).stream())
        .filter(each -> each.name().equals(component.name()))
        .filter(each -> each.namespace().equals(component.namespace()))
        .filter(Sources::isComplete)
        .findFirst()
        .orElseThrow();
  }
}
