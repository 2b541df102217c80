package dev.skew.monitoring.operator;

import static dev.skew.monitoring.operator.RelabelSteps.META;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Generates the entries of {@code scrape_configs} for a monitor, as the operator does in {@code
 * pkg/prometheus/promcfg.go}. It leaves out credentials, limits, protocols and sharding, and always
 * expresses a selector by relabeling.
 */
final class JobGenerator {
  /** The only settings of a server on which the jobs of a monitor depend. */
  static final List<String> SERVER_KEYS =
      List.of(
          "scrapeInterval",
          "scrapeClasses",
          "overrideHonorLabels",
          "ignoreNamespaceSelectors",
          "podTargetLabels",
          "serviceDiscoveryRole",
          "enforcedNamespaceLabel",
          "excludedFromEnforcement");

  private static final String JOB = "job";
  private static final String NAMESPACE = "namespace";
  private static final String DISCOVERY_SUFFIX = "SDConfigs";

  private final Manifest monitor;
  private final MonitorKind kind;
  private final ConfigFile spec;
  private final Identity identity;
  private final String qualifiedName;
  private final ConfigFile server;

  JobGenerator(Manifest monitor, Identity identity, String qualifiedName, ConfigFile server) {
    this.monitor = monitor;
    this.kind = MonitorKind.of(monitor);
    this.spec = monitor.file().part("spec").orElse(monitor.file());
    this.identity = identity;
    this.qualifiedName = qualifiedName;
    this.server = server;
  }

  /** One job for each endpoint. Their names start with the prefix. */
  List<ConfigFile> jobs(String prefix) {
    List<ConfigFile> jobs = new ArrayList<>();
    for (ConfigFile endpoint : kind.endpointsOf(monitor)) {
      String index = kind.selectsObjects() ? "/" + jobs.size() : "";
      jobs.add(job(prefix + "/" + qualifiedName + index, endpoint).toFile(monitor.file()));
    }
    return jobs;
  }

  /** Where a ServiceMonitor or PodMonitor looks; empty for all namespaces. */
  List<String> namespaces() {
    return namespacesOf(spec);
  }

  private Mapping job(String name, ConfigFile endpoint) {
    Mapping common =
        ConfigTree.emptyMap(endpoint.origin())
            .with("job_name", name)
            .with(
                "honor_labels",
                endpoint.isTrue("honorLabels") && !server.isTrue("overrideHonorLabels"))
            .withCopy("scrape_interval", stated(endpoint, kind.intervalKey()))
            .withCopy("scrape_timeout", stated(endpoint, "scrapeTimeout"));
    RelabelSteps steps = new RelabelSteps(endpoint.origin());
    steps.copy(JOB, "__tmp_prometheus_job_name");
    Mapping job =
        switch (kind) {
          case SERVICE -> forServices(withRequest(common, endpoint, "path"), endpoint, steps);
          case POD -> forPods(withRequest(common, endpoint, "path"), endpoint, steps);
          case PROBE -> forProbe(common, steps);
          case SCRAPE_CONFIG -> forScrapeConfig(withRequest(common, spec, "metricsPath"), steps);
        };
    RelabelSteps metricSteps = new RelabelSteps(endpoint.origin());
    addClassSteps(metricSteps, "metricRelabelings");
    addOwnSteps(metricSteps, endpoint, "metricRelabelings");
    return job.with("relabel_configs", steps.toList())
        .with("metric_relabel_configs", metricSteps.toList());
  }

  private static Mapping withRequest(Mapping job, ConfigFile settings, String pathKey) {
    return stated(settings, "scheme")
        .map(scheme -> job.with("scheme", PlainKeys.keyword(scheme)))
        .orElse(job)
        .withCopy("metrics_path", stated(settings, pathKey))
        .withCopy("params", settings.part("params"));
  }

  private Mapping forServices(Mapping job, ConfigFile endpoint, RelabelSteps steps) {
    boolean usesSlices =
        (spec.has("serviceDiscoveryRole") ? spec : server)
            .text("serviceDiscoveryRole")
            .equals("EndpointSlice");
    String family = META + (usesSlices ? "endpointslice" : "endpoint");
    spec.part("selector").ifPresent(selector -> steps.select("service", selector));
    keepPort(steps, endpoint, family + "_port_name");
    List<String> backend =
        List.of(family + "_address_target_kind", family + "_address_target_name");
    steps.replace(backend, "Node;(.*)", "node", "${1}");
    steps.replace(backend, "Pod;(.*)", "pod", "${1}");
    steps.copy(META + NAMESPACE, NAMESPACE);
    steps.copy(META + "service_name", "service");
    steps.copy(META + "pod_name", "pod");
    steps.copy(META + "pod_container_name", "container");
    if (!endpoint.isFalse("filterRunning")) {
      steps.dropFinishedPods();
    }
    spec.texts("targetLabels").forEach(label -> steps.copyLabel("service", label, label));
    copyPodLabels(steps);
    steps.copy(META + "service_name", JOB);
    finishEndpoint(steps, endpoint, "service");
    return withDiscovery(job, usesSlices ? "endpointslice" : "endpoints", spec);
  }

  private Mapping forPods(Mapping job, ConfigFile endpoint, RelabelSteps steps) {
    if (!endpoint.isFalse("filterRunning")) {
      steps.dropFinishedPods();
    }
    spec.part("selector").ifPresent(selector -> steps.select("pod", selector));
    keepPort(steps, endpoint, META + "pod_container_port_name");
    steps.copy(META + NAMESPACE, NAMESPACE);
    steps.copy(META + "pod_container_name", "container");
    steps.copy(META + "pod_name", "pod");
    copyPodLabels(steps);
    steps.set(JOB, monitor.isPresumed() ? "<JOB>" : qualifiedName);
    finishEndpoint(steps, endpoint, "pod");
    return withDiscovery(job, "pod", spec);
  }

  private static void keepPort(RelabelSteps steps, ConfigFile endpoint, String nameLabel) {
    Optional<ConfigFile> name = stated(endpoint, "port");
    Optional<ConfigFile> ofContainer =
        stated(endpoint, "portNumber").or(() -> stated(endpoint, "targetPort"));
    if (name.isPresent()) {
      steps.keep(nameLabel, name.get());
    } else if (ofContainer.isPresent()) {
      ConfigFile port = ofContainer.get();
      boolean isNumber = port.root().isPlain() && port.text().matches("\\d+");
      steps.keep(META + "pod_container_port_" + (isNumber ? "number" : "name"), port);
    }
  }

  private void copyPodLabels(RelabelSteps steps) {
    Stream.of(spec, server)
        .flatMap(each -> each.texts("podTargetLabels").stream())
        .forEach(label -> steps.copyLabel("pod", label, label));
  }

  private void finishEndpoint(RelabelSteps steps, ConfigFile endpoint, String role) {
    String jobLabel = spec.text("jobLabel");
    if (Placeholders.areIn(jobLabel)) {
      steps.set(JOB, jobLabel);
    } else if (!jobLabel.isEmpty()) {
      steps.copyLabel(role, jobLabel, JOB);
    }
    stated(endpoint, "port")
        .or(() -> stated(endpoint, "targetPort"))
        .ifPresent(port -> steps.set("endpoint", port.text()));
    addClassSteps(steps, "relabelings");
    addOwnSteps(steps, endpoint, "relabelings");
  }

  private Mapping forProbe(Mapping common, RelabelSteps steps) {
    Mapping job =
        withRequest(common.with("metrics_path", "/probe"), spec.part("prober").orElse(spec), "path")
            .with("params", probeParameters());
    stated(spec, "jobName").ifPresent(name -> steps.set(JOB, name.text()));
    Optional<ConfigFile> listed = spec.part("targets", "staticConfig");
    ConfigFile targets = listed.or(() -> spec.part("targets", "ingress")).orElse(spec);
    if (listed.isPresent()) {
      steps.copy(Target.ADDRESS, Target.PROBED);
    } else {
      probeIngresses(steps, targets);
    }
    steps.copy(Target.PROBED, "instance");
    steps.set(Target.ADDRESS, spec.text("prober", "url"));
    addClassSteps(steps, "relabelings");
    addOwnSteps(steps, targets, "relabelingConfigs");
    return listed.isPresent()
        ? job.with("static_configs", List.of(probedGroup(targets)))
        : withDiscovery(job, "ingress", targets);
  }

  private Mapping probeParameters() {
    Mapping parameters = ConfigTree.emptyMap(spec.originAt("module"));
    for (ConfigFile each : spec.items("params")) {
      parameters = parameters.withTexts(each.text("name"), each.texts("values"));
    }
    String module = spec.text("module");
    return module.isEmpty() ? parameters : parameters.withTexts("module", List.of(module));
  }

  private Mapping probedGroup(ConfigFile targets) {
    Mapping empty = ConfigTree.emptyMap(targets.origin());
    Mapping labels =
        empty
            .with(NAMESPACE, identity.namespace())
            .overriddenBy(targets.part("labels").map(ConfigTree::mapOf).orElse(empty));
    return empty.withCopy("targets", targets.part("static")).with("labels", labels);
  }

  private static void probeIngresses(RelabelSteps steps, ConfigFile targets) {
    targets.part("selector").ifPresent(selector -> steps.select("ingress", selector));
    steps.replace(
        List.of(META + "ingress_scheme", Target.ADDRESS, META + "ingress_path"),
        "(.+);(.+);(.+)",
        Target.PROBED,
        "${1}://${2}${3}");
    steps.copy(META + NAMESPACE, NAMESPACE);
    steps.copy(META + "ingress_name", "ingress");
    steps.copy(Target.ADDRESS, "__tmp_ingress_address");
  }

  private Mapping forScrapeConfig(Mapping common, RelabelSteps steps) {
    addClassSteps(steps, "relabelings");
    stated(spec, "jobName").ifPresent(name -> steps.set(JOB, name.text()));
    // Without steps of its own, the namespace is enforced only on the metrics, and not on up.
    if (!spec.items("relabelings").isEmpty() || stated(spec, "relabelings").isPresent()) {
      addOwnSteps(steps, spec, "relabelings");
    }
    Mapping job = common.withCopy("static_configs", spec.part("staticConfigs"));
    for (String key : spec.entries().keySet()) {
      if (key.endsWith(DISCOVERY_SUFFIX)
          && (!spec.items(key).isEmpty() || stated(spec, key).isPresent())) {
        job =
            job.with(
                key.replace(DISCOVERY_SUFFIX, "_sd_configs").toLowerCase(Locale.ROOT),
                spec.items(key).stream().map(PlainKeys::of).toList());
      }
    }
    return job;
  }

  private Mapping withDiscovery(Mapping job, String role, ConfigFile scope) {
    Mapping discovery = ConfigTree.emptyMap(job.origin()).with("role", role);
    List<String> names = namespacesOf(scope);
    if (!names.isEmpty()) {
      discovery =
          discovery.with(
              "namespaces",
              ConfigTree.emptyMap(scope.originAt("namespaceSelector")).withTexts("names", names));
    }
    return job.with("kubernetes_sd_configs", List.of(discovery));
  }

  private List<String> namespacesOf(ConfigFile scope) {
    List<String> own = List.of(identity.namespace());
    if (server.isTrue("ignoreNamespaceSelectors")) {
      return own;
    }
    if (scope.isTrue("namespaceSelector", "any")) {
      return List.of();
    }
    List<String> listed = scope.texts("namespaceSelector", "matchNames");
    if (!listed.isEmpty()) {
      return listed;
    }
    return scope.part("namespaceSelector").stream()
        .flatMap(ConfigFile::descendants)
        .map(ConfigFile::text)
        .filter(Placeholders::areIn)
        .findFirst()
        .map(List::of)
        .orElse(own);
  }

  private void addClassSteps(RelabelSteps steps, String key) {
    List<ConfigFile> classes = server.items("scrapeClasses");
    classes.stream()
        .filter(each -> each.text("name").equals(spec.text("scrapeClass")))
        .findFirst()
        .or(() -> classes.stream().filter(each -> each.isTrue("default")).findFirst())
        .ifPresent(scrapeClass -> steps.addStated(scrapeClass, key));
  }

  /** The enforced namespace comes last, so that no step can undo it. */
  private void addOwnSteps(RelabelSteps steps, ConfigFile settings, String key) {
    steps.addStated(settings, key);
    EnforcedLabel.of(server, monitor.kind(), identity)
        .ifPresent(label -> steps.set(label.name(), label.value()));
  }

  /** The operator treats an empty text as absent. */
  private static Optional<ConfigFile> stated(ConfigFile settings, String key) {
    return settings.part(key).filter(value -> !value.text().isEmpty());
  }
}
