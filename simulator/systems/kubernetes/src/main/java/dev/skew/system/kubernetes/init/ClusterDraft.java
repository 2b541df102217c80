package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.cluster.Shorthand;
import dev.skew.system.kubernetes.node.ImageSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the sections {@code hosts} and {@code kubernetes} for the workloads of a draft. */
final class ClusterDraft {

  private static final String PROFILE = "kube-prometheus";

  private final Sources sources;
  private final Map<Source, Platform.Hosted> hosted;
  private final Notes notes;
  private final String namespace;
  private final List<String> zones;
  private final ReferencedObjects referenced;
  private final ClusterSize size = new ClusterSize();
  private final List<Map<String, Object>> objects = new ArrayList<>();
  private final List<Object> images = new ArrayList<>();
  private final Set<Object> keys = new HashSet<>();

  /**
   * @param preferred the namespace if no workload names one; can be empty
   */
  ClusterDraft(
      Sources sources,
      Map<Source, Platform.Hosted> hosted,
      String preferred,
      List<String> zones,
      Notes notes) {
    this.zones = zones;
    this.sources = sources;
    this.hosted = hosted;
    this.notes = notes;
    this.namespace =
        Stream.concat(hosted.keySet().stream().map(Source::namespace), Stream.of(preferred))
            .filter(each -> each.matches("[a-z][a-z0-9-]{0,62}"))
            .findFirst()
            .orElse(Namespace.DEFAULT);
    this.referenced = new ReferencedObjects(sources, this::written);
  }

  private String written(String given) {
    return given.equals(namespace) ? "" : given;
  }

  Platform.Layout layout() {
    hosted.forEach(this::addWorkload);
    sources.ofKind("PodDisruptionBudget").forEach(this::addBudget);
    sources.ofKind("CronJob").forEach(this::addCronJob);
    objects.addAll(referenced.objects());
    boolean isAnyConfined =
        hosted.keySet().stream().anyMatch(each -> !new ZoneRules(each).among(zones).isEmpty());
    int nodes = zones.isEmpty() ? size.nodes() : size.nodesIn(zones.size(), isAnyConfined);
    notes.assume(
        "The cluster has %d nodes, sized so that all pods fit if %s is lost"
            .formatted(nodes, zones.isEmpty() ? "one" : "a zone"));
    notes.omit("Images, commands, labels, annotations, and values that are not plain addresses");

    YamlWriter yaml = new YamlWriter();
    yaml.source(YamlText.compact(Entries.of("hosts", Entries.of("default", size.host()))));
    yaml.blankLine().begin(KubernetesSettings.ROLE).put("namespace", namespace);
    if (!images.isEmpty()) {
      yaml.comment("What each program uses while it is idle. Assumed from its requests.");
      yaml.begin("images").source(YamlText.compactItems(images)).end();
    }
    yaml.comment("A container runs the service that its image is named after.");
    yaml.begin("objects").source(YamlText.compactItems(objects)).end().end();
    return new Platform.Layout(KubernetesSettings.ROLE, nodes, yaml.toString(), PROFILE);
  }

  private void addWorkload(Source workload, Platform.Hosted service) {
    YamlValue given = workload.value().at("spec");
    boolean isStateful = workload.kind().equals("StatefulSet");
    String kind = isStateful ? "StatefulSet" : "Deployment";
    if (!kind.equals(workload.kind())) {
      notes.assume("Drafted as deployments", workload.toString());
    }
    PodDraft pod = new PodDraft(workload, referenced, notes);
    Map<String, Object> spec = Entries.of("replicas", (long) service.component().replicas());
    spec.putAll(PodDraft.copy(given, "minReadySeconds"));
    spec.putAll(isStateful ? statefulFields(workload.value()) : deploymentFields(workload));
    spec.put("template", pod.template(service.service(), service.addresses(), zones));
    add(workload, kind, spec).ifPresent(workload.value()::reject);
    int replicas =
        sources.autoscalerOf(workload).map(each -> addAutoscaler(each, kind, workload)).orElse(0);
    addPods(workload, pod, service.busyCores(), Math.max(replicas, service.component().replicas()));
    addService(workload);
  }

  private static Map<String, Object> deploymentFields(Source workload) {
    YamlValue given = workload.value();
    Map<String, Object> fields = PodDraft.copy(given.at("spec"), "progressDeadlineSeconds");
    Map<String, Object> pace =
        PodDraft.copy(given.at("spec", "strategy", "rollingUpdate"), "maxSurge", "maxUnavailable");
    if (given.textAt("spec", "strategy", "type").equals("Recreate")) {
      fields.put("strategy", Entries.of("type", "Recreate"));
    } else if (!pace.isEmpty()) {
      fields.put("strategy", Entries.of("rollingUpdate", pace));
    }
    return fields;
  }

  private static Map<String, Object> statefulFields(YamlValue given) {
    Map<String, Object> fields = PodDraft.copy(given.at("spec"), "podManagementPolicy");
    List<Object> claims = new ArrayList<>();
    for (YamlValue claim : given.itemsAt("spec", "volumeClaimTemplates")) {
      claims.add(
          Entries.of(
              "metadata", Entries.of("name", claim.textAt("metadata", "name")),
              "spec", ReferencedObjects.claimSpec(claim)));
    }
    fields.putAll(Entries.of("volumeClaimTemplates", claims));
    return fields;
  }

  private void addPods(Source workload, PodDraft pod, double busyCores, int replicas) {
    if (!size.add(pod.programs().values(), busyCores, replicas)) {
      workload.value().reject(workload + " requests more than the largest node has; lower it");
    }
    pod.programs()
        .forEach(
            (program, amounts) -> {
              long cpu = amounts.idleMilliCpu();
              long bytes = amounts.idleBytes();
              Map<String, Object> image =
                  Entries.of(
                      "name", program,
                      "cpu", cpu == ImageSpec.DEFAULT.milliCpu() ? null : Quantity.cpu(cpu),
                      "memory",
                          bytes == ImageSpec.DEFAULT.memoryBytes() ? null : Quantity.bytes(bytes));
              if (image.size() > 1) {
                images.add(image);
              }
            });
  }

  /** A scenario adds the service that has the name of its workload. */
  private void addService(Source workload) {
    List<Source> services = sources.servicesOf(workload);
    if (services.stream().anyMatch(each -> each.name().equals(workload.name()))) {
      return;
    }
    for (Source service : services) {
      boolean isOwn =
          hosted.keySet().stream()
              .filter(other -> !other.equals(workload) && other.isBeside(service))
              .noneMatch(
                  other ->
                      other.name().equals(service.name())
                          || other.hasLabels(service.value().at("spec", "selector")));
      List<Map<String, Object>> ports =
          service.value().itemsAt("spec", "ports").stream()
              .limit(1)
              .map(each -> PodDraft.copy(each, "port"))
              .toList();
      Source beside = new Source("Service", workload.namespace(), service.name(), service.value());
      Object spec = Entries.of("selector", Entries.of("app", workload.name()), "ports", ports);
      if (isOwn && add(beside, "Service", spec).isEmpty()) {
        return;
      }
    }
  }

  /** Returns the most replicas that it can ask for. */
  private int addAutoscaler(Source autoscaler, String kind, Source workload) {
    YamlValue given = autoscaler.value();
    List<Object> metrics = new ArrayList<>();
    for (YamlValue metric : given.itemsAt("spec", "metrics")) {
      String percent =
          metric.textAt("resource", "target", "averageUtilization")
              + metric.textAt("resource", "targetAverageUtilization");
      if (percent.matches("\\d{1,4}")) {
        Object target =
            Entries.of("type", "Utilization", "averageUtilization", Long.valueOf(percent));
        Object resource = Entries.of("name", metric.textAt("resource", "name"), "target", target);
        metrics.add(Entries.of("type", "Resource", "resource", resource));
      } else {
        notes.omit("Scaling on anything but the utilization of requests", autoscaler.name());
      }
    }
    if (metrics.isEmpty() && !given.itemsAt("spec", "metrics").isEmpty()) {
      return 0;
    }
    Map<String, Object> spec =
        Entries.of("scaleTargetRef", Entries.of("kind", kind, "name", workload.name()));
    spec.putAll(
        PodDraft.copy(
            given.at("spec"), "minReplicas", "maxReplicas", "targetCPUUtilizationPercentage"));
    spec.putAll(
        Entries.of(
            "metrics",
            metrics,
            "behavior",
            Entries.ifAny(
                "scaleUp", window(given, "scaleUp"), "scaleDown", window(given, "scaleDown"))));
    Source beside = new Source(autoscaler.kind(), workload.namespace(), autoscaler.name(), given);
    return addIfValid(beside, spec) ? ManifestPlatform.count(given.at("spec", "maxReplicas")) : 0;
  }

  private static @Nullable Object window(YamlValue autoscaler, String direction) {
    Map<String, Object> rules =
        PodDraft.copy(autoscaler.at("spec", "behavior", direction), "stabilizationWindowSeconds");
    return rules.isEmpty() ? null : rules;
  }

  private void addBudget(Source budget) {
    YamlValue labels = budget.value().at("spec", "selector", "matchLabels");
    List<Source> covered =
        hosted.keySet().stream()
            .filter(each -> each.isBeside(budget) && each.hasLabels(labels))
            .toList();
    if (covered.isEmpty()) {
      notes.omit("Budgets whose matchLabels select no pod of the scenario", budget.name());
      return;
    }
    List<String> names = covered.stream().map(Source::name).toList();
    Map<String, Object> spec =
        PodDraft.copy(budget.value().at("spec"), "minAvailable", "maxUnavailable");
    spec.put(
        "selector",
        names.size() == 1
            ? Trees.nest(List.of("matchLabels", "app"), names.get(0))
            : Entries.of(
                "matchExpressions",
                List.of(Entries.of("key", "app", "operator", "In", "values", names))));
    addIfValid(
        new Source(budget.kind(), covered.get(0).namespace(), budget.name(), budget.value()), spec);
  }

  /** Its program has a name that no service can have. */
  private void addCronJob(Source job) {
    YamlValue given = job.value();
    PodDraft pod = new PodDraft(job, referenced, notes);
    Map<String, Object> task =
        PodDraft.copy(
            given.at("spec", "jobTemplate", "spec"),
            "backoffLimit",
            "activeDeadlineSeconds",
            "ttlSecondsAfterFinished");
    String program = job.name() + (written(job.namespace()).isEmpty() ? "" : "." + job.namespace());
    task.put("template", pod.template(program + ".job", Map.of(), List.of()));
    Map<String, Object> spec =
        PodDraft.copy(
            given.at("spec"),
            "schedule",
            "concurrencyPolicy",
            "suspend",
            "startingDeadlineSeconds",
            "successfulJobsHistoryLimit",
            "failedJobsHistoryLimit");
    spec.put("jobTemplate", Entries.of("spec", task));
    if (addIfValid(job, spec)) {
      addPods(job, pod, 0, 1);
      notes.assume("Cron jobs that run for 10s, in UTC, and call nothing", job.name());
    }
  }

  private boolean addIfValid(Source source, Object spec) {
    Optional<String> problem = add(source, source.kind(), spec);
    problem.ifPresent(notes::omit);
    return problem.isEmpty();
  }

  /** Adds an object, or returns why a scenario would refuse it. */
  private Optional<String> add(Source source, String kind, Object spec) {
    Object metadata = Entries.of("name", source.name(), "namespace", written(source.namespace()));
    Map<String, Object> object = Entries.of("kind", kind, "metadata", metadata, "spec", spec);
    try {
      Manifest.read(Shorthand.expand(object), namespace);
    } catch (InvalidDataException e) {
      return Optional.of(source + ": " + e.getMessage());
    }
    if (!keys.add(List.of(kind, metadata))) {
      return Optional.of(source + " is defined twice; remove one");
    }
    objects.add(object);
    return Optional.empty();
  }
}
