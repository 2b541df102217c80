package dev.skew.setup.draft;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.ObservedBindings;
import dev.skew.setup.metrics.Program;
import dev.skew.setup.question.Weights;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Drafts the profile for a scenario of the team's own services. */
final class ProfileFile {

  private static final String MEASURED = Origin.Kind.MEASURED.label();

  private final Notes notes;
  private final Map<String, Object> base = new LinkedHashMap<>();
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> jobs = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> services = new LinkedHashMap<>();
  private final List<Object> metrics = new ArrayList<>();
  private final Set<String> metricNames = new HashSet<>();
  private final Map<String, List<String>> leftOut = new TreeMap<>();

  /** The values of the label job that the inputs give to known targets. Never iterated. */
  private final Set<String> reservedJobs = new HashSet<>();

  ProfileFile(Notes notes) {
    this.notes = notes;
    section(jobs, "service")
        .putAll(Entries.of("job_name", "${service}", "source", Scraping.ASSUMED));
  }

  private static Map<String, Object> section(Map<String, Map<String, Object>> all, String name) {
    return all.computeIfAbsent(name, key -> new LinkedHashMap<>());
  }

  /** Adds top-level settings. This and the next two methods keep what real metrics have shown. */
  void set(Map<String, Object> stated) {
    stated.forEach(settings::putIfAbsent);
  }

  void setJob(ScrapeJob job, Map<String, Object> stated) {
    complete(section(jobs, job.label()), stated);
  }

  void setService(String name, Map<String, Object> stated) {
    if (services.containsKey(name) || services.size() < MonitoringProfile.MAX_SERVICES / 2) {
      complete(section(services, name), stated);
    } else {
      notes.omit("The scrape settings of services beyond the limit of a profile", name);
    }
  }

  private void complete(Map<String, Object> section, Map<String, Object> stated) {
    boolean isMeasured = MEASURED.equals(section.get("source"));
    stated.forEach(section::putIfAbsent);
    if (isMeasured) {
      section.remove("scraped");
    }
    section.remove("scrape_interval", settings.get("scrape_interval"));
  }

  /** Says whether a service is scraped, whatever the inputs show. */
  void correctService(String name, boolean isScraped, String source) {
    correct(section(services, name), isScraped, source);
  }

  void correctJob(ScrapeJob job, boolean isScraped, String source) {
    correct(section(jobs, job.label()), isScraped, source);
  }

  /** A target that a job of the files names stays one, although it has no metrics. */
  private static void correct(Map<String, Object> section, boolean isScraped, String source) {
    boolean isInJob =
        isSettled(section)
            && !section.containsKey("scraped")
            && !MEASURED.equals(section.get("source"));
    section.remove("scraped");
    section.put("source", source);
    if (!isScraped && isInJob) {
      section.put("responds", Scraping.Responds.NEVER.label());
    } else if (!isScraped) {
      section.put("scraped", false);
    }
  }

  boolean isScraped(ScrapeJob job) {
    return !section(jobs, job.label()).containsKey("scraped");
  }

  /** Removes the machines of some nodes from the targets of the node exporter's job. */
  void dropMachines(List<Node> nodes) {
    Map<String, Object> job = section(jobs, ScrapeJob.NODE.label());
    if (nodes.isEmpty() || job.containsKey("scraped")) {
      return;
    }
    String machines =
        nodes.stream().map(each -> each.name).collect(Collectors.joining("|", "(", ")-[0-9]+"));
    Object step =
        Entries.of(
            "action", "drop", "source_labels", List.of("__meta_skew_node"), "regex", machines);
    job.put("relabel_configs", List.of(step));
  }

  /** A copy of the fields of a metric's own binding; empty if it has none. */
  Map<String, Object> bindingOf(String metric) {
    return map(metrics.stream().filter(each -> binds(each, metric)).findFirst().orElse(null));
  }

  private static boolean binds(Object entry, String metric) {
    return metric.equals(map(entry).get("name"));
  }

  /** Replaces any binding of a metric. Returns why a profile cannot hold the new one, if so. */
  Optional<String> rebind(String metric, Map<String, Object> fields) {
    List<Object> before = List.copyOf(metrics);
    metrics.removeIf(each -> binds(each, metric));
    metrics.add(ordered(fields));
    try {
      readMetrics();
      return Optional.empty();
    } catch (BadFileException e) {
      metrics.clear();
      metrics.addAll(before);
      return Optional.of(e.problems().get(0).message());
    }
  }

  /** Removes any binding of a metric, and lists it as absent or else as unaffected. */
  void leaveOut(String metric, boolean isAbsent) {
    metrics.removeIf(each -> binds(each, metric));
    leftOut
        .computeIfAbsent(
            isAbsent ? "absent_metrics" : "unaffected_metrics", key -> new ArrayList<>())
        .add(metric);
  }

  /** Keeps rules from giving these jobs to other targets. */
  void reserveJobs(Set<String> names) {
    reservedJobs.addAll(names);
  }

  private static boolean isSettled(Map<String, Object> section) {
    return !Scraping.ASSUMED.equals(section.getOrDefault("source", Scraping.ASSUMED));
  }

  /** Starts from a built-in profile. */
  void extend(String profile) {
    base.put("extends", profile);
  }

  /** A profile with the presets and bindings so far. */
  MonitoringProfile metricsOnly() {
    try {
      return metrics.isEmpty() ? MonitoringProfile.DEFAULT : readMetrics();
    } catch (BadFileException e) {
      throw new IllegalStateException("each entry has been read before", e);
    }
  }

  private MonitoringProfile readMetrics() throws BadFileException {
    return MonitoringProfile.read("", YamlText.compact(Entries.of("metrics", metrics)));
  }

  /** Adds the job names, presets and bindings of real metrics. */
  void add(Measurements measurements, Map<Node, Program> matched) {
    settings.putAll(measurements.settings());
    Map<String, ObservedBindings.Entry> entries = new LinkedHashMap<>();
    Map<String, List<String>> exporting = new HashMap<>(); // never iterated
    Map<Program, String> names = new HashMap<>(); // never iterated
    matched.forEach((node, program) -> names.put(program, node.name));
    matched.forEach(this::addTarget);
    for (Program program : measurements.programs()) {
      if (!program.job().isEmpty()) {
        program
            .exporters()
            .forEach(
                job ->
                    complete(
                        section(jobs, job),
                        Entries.of("job_name", program.job(), "source", MEASURED)));
      }
      String service = names.get(program);
      if (!program.exporters().isEmpty() || (service == null && program.traffic().isPresent())) {
        continue;
      }
      for (ObservedBindings.Entry entry : ObservedBindings.of(program, service != null, notes)) {
        ObservedBindings.Entry first = entries.computeIfAbsent(entry.key(), key -> entry);
        if (!first.fields().equals(entry.fields())) {
          notes.assume("The labels of one service, and the buckets of all", entry.key());
          first.addBucketsOf(entry);
        }
        if (entry.isOwn()
            && service != null
            && matched.size() <= MonitoringProfile.MAX_SERVICES / 2) {
          exporting.computeIfAbsent(entry.key(), key -> new ArrayList<>()).add(service);
        }
      }
    }
    entries.forEach(
        (key, entry) -> {
          Map<String, Object> fields = new LinkedHashMap<>(entry.fields());
          fields.putAll(Entries.of("services", exporting.get(key)));
          addMetric(key, fields);
        });
  }

  private void addTarget(Node node, Program program) {
    boolean hasNamespace = !node.isHosted() && program.namespaces().size() == 1;
    Map<String, Object> target =
        Entries.of(
            "job_name",
            program.job().equals(node.name) ? null : program.job(),
            "source",
            program.job().isEmpty() ? null : MEASURED,
            "labels",
            hasNamespace ? Entries.of("namespace", program.namespaces().get(0)) : null);
    if (!target.isEmpty() && services.size() < MonitoringProfile.MAX_SERVICES / 2) {
      section(services, node.name).putAll(target);
    }
  }

  private void addMetric(String name, Object entry) {
    if (!metricNames.add(name)) {
      return;
    }
    metrics.add(entry);
    try {
      readMetrics();
    } catch (BadFileException e) {
      metrics.remove(metrics.size() - 1);
      notes.omit("Metrics that a profile cannot hold", name);
    }
  }

  /**
   * Adds what rules need and real metrics have not settled. The workloads have their real names, so
   * only metric names, jobs and target labels are taken over.
   *
   * @param adopted a profile for the automatic plan
   * @param main stands for the plan's application server
   */
  void adopt(String adopted, List<Node> order, Node main) {
    boolean hasHosted = order.stream().anyMatch(Node::isHosted);
    Map<String, Object> given = adopted.isBlank() ? Map.of() : map(YamlData.parse(adopted));
    Optional.ofNullable(given.get("promql_mode"))
        .ifPresent(mode -> settings.putIfAbsent("promql_mode", mode));
    map(given.get("jobs"))
        .forEach(
            (job, fields) -> {
              Map<String, Object> kept = map(fields);
              kept.keySet().removeIf(key -> hasHosted && key.equals("metric_relabel_configs"));
              if (!isSettled(section(jobs, job)) && !job.equals(ScrapeJob.CLIENT.label())) {
                adopt(kept, section(jobs, job), hasHosted);
              }
            });
    Map<String, Object> planned = map(given.get("services"));
    adopt(planned.get(ExampleSignals.SERVER), main, order);
    adopt(planned.get(ExampleSignals.componentOf(Signal.INGRESS_DURATION)), order.get(0), order);
    if (given.get("metrics") instanceof List<?> entries) {
      for (Object entry : entries) {
        Map<String, Object> fields = map(entry);
        fields.remove("services");
        addMetric(
            String.valueOf(fields.getOrDefault("name", fields.getOrDefault("preset", entry))),
            fields.isEmpty() ? entry : ordered(fields));
      }
    }
  }

  /** A job that has the name of a service is that service's. */
  private void adopt(@Nullable Object planned, Node node, List<Node> order) {
    Map<String, Object> fields = map(planned);
    order.forEach(each -> fields.remove("job_name", each.name));
    if (isSettled(section(services, node.name))
        || reservedJobs.contains(String.valueOf(fields.get("job_name")))) {
      fields.keySet().removeAll(List.of("job_name", "labels"));
    }
    if (fields.containsKey("job_name") && !section(services, node.name).containsKey("job_name")) {
      notes.ask(
          Weights.ASSUMED_JOB,
          "Jobs that only your rules name",
          "edit services in "
              + Starter.PROFILE_FILE
              + ", or add your Prometheus or its configuration to --from",
          node.name + " is " + fields.get("job_name"));
    }
    // In a cluster, every target has a namespace, which moves that of an ingress's series aside.
    boolean isExported =
        fields.containsKey("metric_relabel_configs") && order.stream().anyMatch(Node::isHosted);
    adopt(fields, section(services, node.name), node.isHosted() || isExported);
  }

  private static void adopt(Map<String, Object> from, Map<String, Object> into, boolean isHosted) {
    Map<String, Object> labels = map(from.get("labels"));
    if (isHosted) {
      labels.keySet().removeAll(List.of("namespace", "pod", "container"));
    }
    labels.putAll(map(into.get("labels")));
    Optional.ofNullable(from.get("job_name")).ifPresent(name -> into.putIfAbsent("job_name", name));
    List<Object> steps = new ArrayList<>();
    if (into.get("metric_relabel_configs") instanceof List<?> stated && isSettled(into)) {
      steps.addAll(stated);
    }
    if (from.get("metric_relabel_configs") instanceof List<?> all) {
      all.stream()
          .filter(step -> String.valueOf(map(step).get("target_label")).contains("namespace"))
          .forEach(steps::add);
    }
    into.putAll(
        Entries.of("labels", labels.isEmpty() ? null : labels, "metric_relabel_configs", steps));
  }

  /** Parsing has sorted all keys, but the catch-all of a label's map must be its last. */
  private static Object ordered(Object value) {
    if (!(value instanceof Map<?, ?>)) {
      return value;
    }
    Map<String, Object> fields = map(value);
    Map<String, Object> ordered = new LinkedHashMap<>();
    fields.keySet().stream()
        .sorted(
            Comparator.comparing((String key) -> !key.matches("name|preset|signal"))
                .thenComparing(key -> key.matches("\\.\\*|assumed")))
        .forEach(key -> ordered.put(key, ordered(Objects.requireNonNull(fields.get(key)))));
    return ordered;
  }

  static Map<String, Object> map(@Nullable Object value) {
    Map<String, Object> copy = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, each) -> copy.put(key.toString(), each));
    }
    return copy;
  }

  /**
   * Gives the series of an ingress the names and the namespace of the objects that define its
   * routes.
   */
  void nameRoutes(Node ingress) {
    Map<String, String> names = new LinkedHashMap<>();
    ingress.calls().forEach(each -> names.putAll(each.paths));
    names.values().removeIf(name -> !name.matches("[a-z0-9.-]{1,253}"));
    Map<String, Object> service = section(services, ingress.name);
    List<Object> steps = new ArrayList<>();
    if (service.get("metric_relabel_configs") instanceof List<?> adopted) {
      steps.addAll(adopted);
    } else if (!names.isEmpty() && ingress.site.namespace().matches("[a-z0-9-]{1,63}")) {
      steps.add(relabel(List.of("exported_namespace"), ".+", ingress.site.namespace()));
    }
    if (Set.copyOf(names.values()).size() == 1) {
      steps.add(relabel(List.of("ingress"), ".+", names.values().iterator().next()));
    } else {
      names.forEach(
          (path, name) -> steps.add(relabel(List.of("ingress", "path"), ".+;" + path, name)));
    }
    steps.addAll(restoreHosts(ingress.site.otherHosts()));
    service.putAll(Entries.of("metric_relabel_configs", steps));
  }

  /**
   * Moves the name of a further host from the start of its paths to the label that has it really.
   */
  private static List<Object> restoreHosts(List<String> hosts) {
    String prefix = "/(%s)".formatted(String.join("|", hosts).replace(".", "\\."));
    return hosts.isEmpty()
        ? List.of()
        : List.of(
            relabel(List.of("host", "path"), ".+;" + prefix + "(/.*)?", "$1"),
            relabel(List.of("path"), prefix + "(?:/(.*))?", "/$2"));
  }

  /**
   * A drafted queue is named after its server, but rules select the name that a program reports.
   */
  void nameQueue(Node reporter, Program program, List<Node> queues) {
    List<Node> own =
        queues.stream().filter(each -> each.calls(reporter) || reporter.calls(each)).toList();
    List<String> names = program.queues();
    if (own.size() != 1 || names.size() != 1) {
      names.forEach(
          each -> notes.omit("The names of queues that match no single queue of the draft", each));
      return;
    }
    Map<String, Object> service = section(services, reporter.name);
    List<Object> steps =
        new ArrayList<>(List.of(relabel(List.of("queue"), own.get(0).name, names.get(0))));
    if (service.get("metric_relabel_configs") instanceof List<?> stated) {
      steps.addAll(stated);
    }
    service.put("metric_relabel_configs", steps);
  }

  private static Object relabel(List<String> labels, String regex, String value) {
    return Entries.of(
        "source_labels",
        labels,
        "regex",
        regex,
        "target_label",
        labels.get(0),
        "replacement",
        value);
  }

  String text() {
    jobs.values().removeIf(Map::isEmpty);
    services.values().removeIf(Map::isEmpty);
    YamlWriter yaml = new YamlWriter();
    Stream.of(base, settings, leftOut)
        .filter(each -> !each.isEmpty())
        .forEach(each -> yaml.source(YamlText.compact(each)));
    yaml.comment(
        "The job label of each kind of target. Remove source: assumed once you have confirmed one.");
    yaml.begin("jobs").source(YamlText.compact(jobs)).end();
    if (!services.isEmpty()) {
      yaml.begin("services").source(YamlText.compact(services)).end();
    }
    if (metrics.isEmpty()) {
      yaml.comment(
          "Services export OpenTelemetry's metrics. For other names, add presets or bindings:");
      return yaml.comment("metrics: [micrometer]").toString();
    }
    yaml.comment("Presets and bindings, in addition to the default presets.");
    return yaml.begin("metrics").source(YamlText.compactItems(metrics)).end().toString();
  }
}
