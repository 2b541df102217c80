package dev.skew.setup.draft;

import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The HTTP probes of a team's Prometheus that reach a part of the draft. */
final class ProbeDraft {
  private static final int MAX_PROBES = 30;
  private static final int MAX_STEPS = 200;

  /** Any other path could hold a secret. */
  private static final Pattern URL =
      Pattern.compile("(https?)://[\\w.-]+(?::\\d+)?((?:/[a-z_-]{1,24}\\d?){0,6}/?)");

  private final ScrapeMatcher matcher;
  private final Notes notes;

  /** The scrapes, by the URL that the simulated prober requests. */
  private final Map<String, Scrape> byUrl = new LinkedHashMap<>();

  /** The path that is probed at each service, other than the root. Never iterated. */
  private final Map<Node, String> healthPaths = new HashMap<>();

  private boolean isIncomplete;

  ProbeDraft(List<Scrape> probes, ScrapeMatcher matcher, Notes notes) {
    this.matcher = matcher;
    this.notes = notes;
    for (Scrape each : probes) {
      Optional<String> url = byUrl.size() < MAX_PROBES ? simulatedUrl(each) : Optional.empty();
      if (url.isEmpty() || byUrl.putIfAbsent(url.get(), each) != null) {
        isIncomplete = true;
        notes.ask(
            Weights.UNMATCHED_PROBE,
            "Probes that are not simulated, and that may notice a failure",
            "add them to the probes of a service in " + Starter.SCENARIO_FILE,
            each.target().probed().map(Object::toString).orElse(each.job().name()));
      }
    }
  }

  private Optional<String> simulatedUrl(Scrape probe) {
    Matcher url = URL.matcher(probe.target().probedUrl().orElse(""));
    Optional<Node> node =
        probe.target().probed().flatMap(address -> nodeAt(address.host(), address.port()));
    if (!url.matches() || node.isEmpty()) {
      return Optional.empty();
    }
    Node first = node.get();
    String path = url.group(2).isEmpty() ? "/" : url.group(2);
    Optional<Node> answering = first.role() == Node.Role.INGRESS ? backendOf(first, path) : node;
    if (answering.isEmpty() || !answersAt(answering.get(), path)) {
      return Optional.empty();
    }
    String scheme = first.site.hasTls() ? url.group(1) : "http";
    return Optional.of(
        scheme + "://" + (first.site.host().isEmpty() ? first.name : first.site.host()) + path);
  }

  private Optional<Node> nodeAt(String host, String port) {
    return matcher.nodes().with(Node.Role.INGRESS).stream()
        .filter(each -> each.site.host().equals(host))
        .findFirst()
        .or(() -> matcher.nodeOf(matcher.componentsAt(host, port)))
        .filter(
            each ->
                List.of(Node.Role.INGRESS, Node.Role.APPLICATION, Node.Role.STAND_IN)
                    .contains(each.role()));
  }

  /** The backend of the longest route which leads to a path. */
  private static Optional<Node> backendOf(Node ingress, String path) {
    NavigableMap<String, Node> routes = new TreeMap<>();
    ingress
        .calls()
        .forEach(call -> call.paths.keySet().forEach(prefix -> routes.put(prefix, call.to)));
    routes
        .keySet()
        .removeIf(prefix -> !prefix.equals("/") && !(path + "/").startsWith(prefix + "/"));
    return Optional.ofNullable(routes.lastEntry()).map(Map.Entry::getValue);
  }

  /**
   * A service has one health endpoint, which the first probe of another path than the root names.
   */
  private boolean answersAt(Node service, String path) {
    if (path.equals("/")) {
      notes.assume("A probe of / makes the calls of an ordinary request", service.name);
      return true;
    }
    if (!service.calls().isEmpty() && !service.answers.containsKey(Aspect.HEALTH)) {
      notes.ask(
          Weights.ASSUMED_HEALTH_CHECK,
          "Probed paths that call no dependency, unless the runtime does",
          "--set %s.health=databases, or =none".formatted(service.ownName),
          service.name + path);
    }
    return healthPaths.computeIfAbsent(service, key -> path).equals(path);
  }

  boolean isIncomplete() {
    return isIncomplete;
  }

  boolean isEmpty() {
    return byUrl.isEmpty();
  }

  /** The name of the service that probes. */
  String prober() {
    String name = "prober";
    while (matcher.nodes().find(name).isPresent()) {
      name += "-x";
    }
    return name;
  }

  /** The path that Prometheus probes, or else the one that the kubelet does. */
  Optional<String> healthPathOf(Node service) {
    return Optional.ofNullable(healthPaths.get(service)).or(() -> pathOfKubelet(service));
  }

  /**
   * A pod's probe calls the databases only if it names the health endpoint. The root path and the
   * probes of Spring Boot have a meaning of their own, which only an answer replaces.
   */
  private static Optional<String> pathOfKubelet(Node service) {
    if (service.role() != Node.Role.APPLICATION
        || service.calls().stream()
            .noneMatch(
                each ->
                    each.to.role() == Node.Role.SYSTEM || each.to.role() == Node.Role.STAND_IN)) {
      return Optional.empty();
    }
    List<String> paths =
        service.component.container().stream()
            .flatMap(each -> each.probePaths().stream())
            .map(each -> each.replaceFirst("(?s)[?#;].*", ""))
            .filter(each -> each.matches("/[\\w./-]{0,80}"))
            .toList();
    Optional<String> ofSpring =
        service
            .runtime
            .filter(each -> each.spring().isPresent())
            .flatMap(each -> each.stack().healthPath());
    boolean isAnswered =
        !service.answers.getOrDefault(Aspect.HEALTH, Aspect.NONE).equals(Aspect.NONE);
    return paths.stream()
        .findFirst()
        .filter(path -> isAnswered || (ofSpring.isEmpty() && !path.equals("/")))
        .filter(path -> ofSpring.filter(paths::contains).isEmpty());
  }

  /** The prober's entry in the graph of services. */
  Map<String, Object> service() {
    return Entries.of(
        "name",
        prober(),
        "probes",
        byUrl.keySet().stream().map(url -> Entries.of("url", url)).toList());
  }

  /**
   * The settings of the probes' job. Relabeling gives each probe the labels that the others lack.
   */
  Map<String, Object> settings() {
    List<Scrape> all = List.copyOf(byUrl.values());
    Map<String, Object> settings = ScrapeSettingsText.ofTargets(all, true, false);
    List<Object> steps = new ArrayList<>();
    byUrl.forEach(
        (url, probe) ->
            ScrapeSettingsText.plainLabels(probe.target().labels())
                .forEach(
                    (label, value) -> {
                      if (!all.stream()
                          .allMatch(
                              each ->
                                  each.target().labels().value(label).equals(Optional.of(value)))) {
                        steps.add(
                            Entries.of(
                                "source_labels",
                                List.of(DiscoveredTarget.PROBED_URL),
                                "regex",
                                url,
                                "target_label",
                                label,
                                "replacement",
                                value));
                      }
                    }));
    if (steps.size() > MAX_STEPS) {
      notes.omit("Some labels of the last probes");
    }
    settings.put("source", ScrapeSettingsText.source(all.get(0).job().origin()));
    settings.putAll(Entries.of("relabel_configs", steps.stream().limit(MAX_STEPS).toList()));
    return settings;
  }
}
