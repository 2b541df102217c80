package dev.skew.rehearse.scenario;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.TargetConfig;
import dev.skew.world.application.Kind;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A target as service discovery reports it, before a profile labels it.
 *
 * @param node the machine, also of a pod
 * @param service the service that it is an instance of; empty for none
 */
public record DiscoveredTarget(
    ScrapeJob job,
    String node,
    String role,
    String region,
    int port,
    String service,
    Probe probe,
    Pod pod) {

  /** The label with the URL that a target probes, which only relabeling sees. */
  public static final String PROBED_URL = "__param_target";

  private static final String ADDRESS = "__address__";
  private static final String INTERVAL = "__scrape_interval__";
  private static final String TIMEOUT = "__scrape_timeout__";
  private static final String KUBERNETES = "__meta_kubernetes_";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
  private static final List<String> PLACEHOLDERS =
      List.of("node", "role", "region", "job", "port", "service", "namespace", "pod", "container");
  private static final String SERVICE = "${service}";
  private static final long MAX_MILLIS = 3_600_000;

  /** The one target that belongs to no node and no region. */
  public static final DiscoveredTarget KUBE_STATE =
      new DiscoveredTarget(
          ScrapeJob.KUBE_STATE,
          ScrapeJob.KUBE_STATE.label(),
          ScrapeJob.KUBE_STATE.label(),
          "",
          ScrapeJob.KUBE_STATE.port());

  /** The final labels and settings of a target. */
  public record Resolved(Labels labels, TargetConfig config) {}

  /**
   * The URL that a target of {@link ScrapeJob#BLACKBOX} probes.
   *
   * @param prober the node, if other nodes probe the same URL; otherwise empty
   */
  public record Probe(String url, String prober) {
    public static final Probe NONE = new Probe("", "");
  }

  /**
   * The pod that a process runs in.
   *
   * @param metadata further {@code __meta_} labels
   */
  public record Pod(String namespace, String name, String container, Labels metadata) {
    public static final Pod NONE = new Pod("", "", "", Labels.EMPTY);
  }

  /** A target that runs directly on its node. */
  public DiscoveredTarget(
      ScrapeJob job,
      String node,
      String role,
      String region,
      int port,
      String service,
      Probe probe) {
    this(job, node, role, region, port, service, probe, Pod.NONE);
  }

  /** A target that belongs to no service. */
  public DiscoveredTarget(ScrapeJob job, String node, String role, String region, int port) {
    this(job, node, role, region, port, "", Probe.NONE);
  }

  /** The labels that identify it under every profile. */
  public Labels defaultLabels() {
    return Labels.of(
        "job",
        job.label(),
        "instance",
        address(),
        "region",
        region,
        PROBED_URL,
        probe.url(),
        "namespace",
        pod.namespace());
  }

  /** Its settings in a profile, before relabeling. */
  public JobSettings settings(MonitoringProfile profile) {
    return job.label().equals(role)
        ? profile.services().getOrDefault(service, JobSettings.NONE).over(profile.job(job))
        : profile.job(job);
  }

  /** The exporter that is scraped in place of a service's instance, if the profile has one. */
  public Optional<Scraping.SeparateExporter> exporter(MonitoringProfile profile) {
    return ScrapeJob.ofServices().contains(job)
        ? settings(profile).scraping().exporter()
        : Optional.empty();
  }

  /** The name of its pod, or else of its node. */
  public String host() {
    return isPod() ? pod.name() : node;
  }

  public boolean isPod() {
    return !pod.name().isEmpty();
  }

  /** Host and port. */
  public String address() {
    return host() + ":" + port;
  }

  /**
   * Applies a profile, as {@code PopulateLabels} does in Prometheus.
   *
   * @return empty if it is not scraped, or relabeling drops it
   * @throws IllegalArgumentException if relabeling makes it invalid
   */
  public Optional<Resolved> resolve(MonitoringProfile profile) {
    JobSettings settings = settings(profile);
    Labels labels =
        RelabelConfig.process(discoveredLabels(settings), settings.relabeling(), profile.mode());
    if (labels.isEmpty() || !settings.scraping().isScraped()) {
      return Optional.empty();
    }
    for (String required : List.of(ADDRESS, INTERVAL, TIMEOUT)) {
      if (!labels.has(required)) {
        throw new IllegalArgumentException("relabeling removes " + required);
      }
    }
    long intervalNanos = interval(labels.get(INTERVAL)).toNanos();
    long timeoutNanos = timeout(labels.get(TIMEOUT)).toNanos();
    if (timeoutNanos > intervalNanos) {
      throw new IllegalArgumentException(TIMEOUT + " exceeds " + INTERVAL);
    }
    Map<String, String> visible = labels.toMap();
    visible.putIfAbsent("instance", labels.get(ADDRESS));
    visible.keySet().removeIf(name -> name.startsWith("__"));
    List<RelabelConfig> steps = profile.metrics().dropLeftOutAfter(settings.metricRelabeling());
    TargetConfig config =
        new TargetConfig(
            defaultLabels(),
            intervalNanos,
            timeoutNanos,
            settings.honorLabels().orElse(false),
            steps.isEmpty()
                ? Optional.empty()
                : Optional.of(series -> relabelSeries(series, steps, profile.mode())));
    return Optional.of(new Resolved(Labels.of(visible), config));
  }

  /**
   * Resolves the target; empty also if it is invalid, because Prometheus then does not scrape it.
   */
  public Optional<Resolved> resolveIfValid(MonitoringProfile profile) {
    try {
      return resolve(profile);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Labels relabelSeries(Labels series, List<RelabelConfig> steps, Mode mode) {
    Labels result = RelabelConfig.process(series, steps, mode);
    if (!result.isEmpty() && !RelabelConfig.isLabelName(result.metric().replace(':', '_'), mode)) {
      throw new IllegalArgumentException("metric relabeling leaves no valid " + Labels.NAME);
    }
    return result;
  }

  /** The input of target relabeling. */
  public Labels discoveredLabels(JobSettings settings) {
    String name = settings.name().replace(SERVICE, service.isEmpty() ? job.label() : service);
    List<String> values =
        List.of(
            node,
            role,
            region,
            name,
            Integer.toString(port),
            service,
            isPod() ? pod.namespace() : "default",
            host(),
            isPod() ? pod.container() : role);
    Map<String, String> labels = new TreeMap<>();
    settings.labels().forEach((label, template) -> labels.put(label, expand(template, values)));
    Labels.of(
            "job",
            name,
            "region",
            region,
            ADDRESS,
            address(),
            "__scheme__",
            "http",
            "__metrics_path__",
            job.path())
        .forEach(labels::putIfAbsent);
    Labels.of("instance", probe.url(), PROBED_URL, probe.url(), "prober", probe.prober())
        .forEach(labels::putIfAbsent);
    labels.putIfAbsent(INTERVAL, Durations.format(settings.intervalNanos() / SimTime.MILLISECOND));
    labels.putIfAbsent(TIMEOUT, Durations.format(settings.timeoutNanos() / SimTime.MILLISECOND));
    Labels.of("job", job.label(), "node", node, "role", role, "region", region, "service", service)
        .forEach((label, value) -> labels.putIfAbsent("__meta_skew_" + label, value));
    addPodLabels(labels, name);
    return Labels.of(labels);
  }

  /** A target outside a pod gets the values that its profile suggests. */
  private void addPodLabels(Map<String, String> labels, String name) {
    if (isPod()) {
      pod.metadata().forEach(labels::putIfAbsent);
      Labels.of(
              "namespace",
              pod.namespace(),
              "pod",
              pod.name(),
              KUBERNETES + "namespace",
              pod.namespace(),
              KUBERNETES + "service_name",
              service,
              KUBERNETES + "pod_name",
              pod.name(),
              KUBERNETES + "pod_container_name",
              pod.container())
          .forEach(labels::putIfAbsent);
    }
    labels.putIfAbsent(KUBERNETES + "namespace", labels.getOrDefault("namespace", "default"));
    labels.putIfAbsent(KUBERNETES + "service_name", labels.getOrDefault("service", name));
    labels.putIfAbsent(KUBERNETES + "pod_name", labels.getOrDefault("pod", node));
    labels.putIfAbsent(
        KUBERNETES + "pod_container_name", labels.getOrDefault("container", job.label()));
    labels.putIfAbsent(
        KUBERNETES + "endpoint_port_name", labels.getOrDefault("endpoint", "metrics"));
    labels.putIfAbsent(KUBERNETES + "pod_label_app", name);
    labels.putIfAbsent(KUBERNETES + "pod_annotation_prometheus_io_scrape", "true");
    labels.putIfAbsent(KUBERNETES + "pod_node_name", node);
    labels.putIfAbsent(KUBERNETES + "node_name", node);
  }

  private static String expand(String template, List<String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(
            match -> {
              int index = PLACEHOLDERS.indexOf(match.group(1));
              if (index < 0) {
                throw new IllegalArgumentException(
                    "unknown placeholder "
                        + YamlNodes.shorten(match.group())
                        + Suggestions.hint(match.group(1), PLACEHOLDERS));
              }
              return Matcher.quoteReplacement(values.get(index));
            });
  }

  static String checkPlaceholders(String template) {
    expand(template, PLACEHOLDERS);
    return template;
  }

  static void checkJobName(String name) {
    if (name.replace(SERVICE, "").contains("${")) {
      throw new IllegalArgumentException("the only placeholder of a job name is " + SERVICE);
    }
  }

  static Duration interval(String text) {
    return duration(text, "interval", 1_000);
  }

  static Duration timeout(String text) {
    return duration(text, "timeout", 1);
  }

  private static Duration duration(String text, String setting, long minMillis) {
    Supplier<String> message =
        () ->
            "the %s must be a duration such as 30s, from %s to %s, got \"%s\""
                .formatted(
                    setting,
                    Durations.format(minMillis),
                    Durations.format(MAX_MILLIS),
                    YamlNodes.shorten(text));
    long millis;
    try {
      millis = Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(message.get(), e);
    }
    if (millis < minMillis || millis > MAX_MILLIS) {
      throw new IllegalArgumentException(message.get());
    }
    return Duration.ofMillis(millis);
  }

  /**
   * The targets that a scenario can have, with one client per client node and one pod per workload.
   */
  public static List<DiscoveredTarget> of(Scenario scenario) {
    List<DiscoveredTarget> targets = new ArrayList<>();
    scenario.topology().nodes().forEach(node -> targets.addAll(of(scenario, node)));
    Plugins.of(TargetSchema.class).forEach(each -> targets.addAll(each.examplePods(scenario)));
    targets.add(KUBE_STATE);
    return targets;
  }

  /** The targets of one node: its machine, its process and its probes. */
  public static List<DiscoveredTarget> of(Scenario scenario, Topology.Node node) {
    if (!isMonitored(scenario, node)) {
      return List.of();
    }
    List<DiscoveredTarget> targets = new ArrayList<>();
    if (!node.roleName().equals(Topology.CLIENT)) {
      targets.add(on(node, ScrapeJob.NODE, Probe.NONE));
    }
    ScrapeJob.ofRole(node.roleName(), scenario)
        .forEach(job -> targets.add(on(node, job, Probe.NONE)));
    for (String url : probedUrls(scenario, serviceOf(node))) {
      boolean isShared =
          scenario.topology().nodes().stream()
              .anyMatch(
                  other ->
                      !other.equals(node) && probedUrls(scenario, serviceOf(other)).contains(url));
      targets.add(on(node, ScrapeJob.BLACKBOX, new Probe(url, isShared ? node.id().name() : "")));
    }
    return targets;
  }

  /** The targets of a service's instance in a pod: its process and its probes. */
  public static List<DiscoveredTarget> of(
      Scenario scenario, Topology.Node machine, String service, Pod pod) {
    if (kindOf(scenario, service) instanceof Kind.External) {
      return List.of();
    }
    ScrapeJob own = ScrapeJob.ofServices().get(0);
    BiFunction<ScrapeJob, Probe, DiscoveredTarget> target =
        (job, probe) ->
            new DiscoveredTarget(
                job,
                machine.id().name(),
                own.label(),
                machine.region().name(),
                job.port(),
                service,
                probe,
                pod);
    return Stream.concat(
            Stream.of(target.apply(own, Probe.NONE)),
            probedUrls(scenario, service).stream()
                .map(url -> target.apply(ScrapeJob.BLACKBOX, new Probe(url, pod.name()))))
        .toList();
  }

  /** Whether a node is one of the scenario's own, and not part of an external dependency. */
  public static boolean isMonitored(Scenario scenario, Topology.Node node) {
    return !(kindOf(scenario, serviceOf(node)) instanceof Kind.External);
  }

  private static DiscoveredTarget on(Topology.Node node, ScrapeJob job, Probe probe) {
    return new DiscoveredTarget(
        job,
        node.id().name(),
        node.roleName(),
        node.region().name(),
        job.port(),
        serviceOf(node),
        probe);
  }

  private static List<String> probedUrls(Scenario scenario, String service) {
    return kindOf(scenario, service) instanceof Kind.Prober prober
        ? prober.probes().stream().map(Kind.Probe::url).distinct().toList()
        : List.of();
  }

  private static Kind kindOf(Scenario scenario, String service) {
    return service.isEmpty()
        ? Kind.PLAIN
        : scenario.machinery().services().application().kindOf(service);
  }

  private static String serviceOf(Topology.Node node) {
    boolean isService =
        !node.roleName().equals(Topology.CLIENT) && SystemSchema.of(node.roleName()).runsServices();
    String name = node.id().name();
    return isService ? name.substring(0, name.lastIndexOf('-')) : "";
  }
}
