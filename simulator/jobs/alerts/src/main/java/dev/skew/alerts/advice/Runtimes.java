package dev.skew.alerts.advice;

import dev.skew.alerts.trial.Experiment;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The runtimes that the verdicts of a tuning assume.
 *
 * @param sentences what a report says about them
 * @param openMetrics those that a missing runtime could change; empty if none is missing
 */
record Runtimes(List<String> sentences, Set<String> openMetrics) {

  /** The signals that depend on how a server treats pools, workers and health checks. */
  private static final Pattern DECIDED =
      Pattern.compile("(REQUEST|WORKER|POOL|QUERY|CALL|INGRESS|PROBE)_(?!CERTIFICATE|TLS).*");

  static Runtimes of(Tuner.Setup setup, Adoption adoption) {
    if (setup.plan().filter(plan -> !plan.hasSystem()).isPresent()) {
      return new Runtimes(setup.plan().get().runtimeNote().stream().toList(), Set.of());
    }
    Map<String, Set<String>> stated = new TreeMap<>();
    Map<String, Set<String>> missing = new TreeMap<>();
    for (Experiment each : setup.experiments()) {
      collect(each.scenario(), adoption, stated, missing);
    }
    List<String> sentences = new ArrayList<>();
    if (!stated.isEmpty()) {
      sentences.add(
          stated.entrySet().stream()
              .map(each -> each.getKey() + " for " + String.join(", ", each.getValue()))
              .collect(Collectors.joining("; ", "The verdicts assume the runtime ", ".")));
    }
    missing.forEach(
        (runtime, services) ->
            sentences.add(
                ("The metric names suggest %s, but the scenario has no runtime for %s, so alerts may"
                        + " stay silent that fire in production. Add runtime: %s in services.graph.")
                    .formatted(runtime, String.join(", ", services), runtime)));
    return new Runtimes(
        List.copyOf(sentences), missing.isEmpty() ? Set.of() : decidedMetrics(adoption.profile()));
  }

  /** Rules do not say which service has their stack, so any service with it is enough. */
  private static void collect(
      Scenario scenario,
      Adoption adoption,
      Map<String, Set<String>> stated,
      Map<String, Set<String>> missing) {
    CallGraph graph = scenario.machinery().services();
    Map<String, String> runtimes = new TreeMap<>();
    Map<String, String> shown = new TreeMap<>();
    for (String name : graph.serviceNames()) {
      if (graph.application().kindOf(name) instanceof Kind.Plain && isDeployed(scenario, name)) {
        runtimes.put(name, graph.application().serverOf(name).runtime());
        Stack.ofBindings(scenario.monitoring().metrics().bindingsOf(name, scenario.model()))
            .ifPresent(match -> shown.put(name, match.stack().runtime()));
      }
    }
    Optional<String> ofRules =
        adoption
            .stack()
            .map(each -> each.stack().runtime())
            .filter(each -> !runtimes.containsValue(each) && !shown.containsValue(each));
    runtimes.values().removeIf(Server.NO_RUNTIME::equals);
    runtimes.forEach(
        (name, runtime) -> {
          if (!runtime.isEmpty()) {
            stated.computeIfAbsent(runtime, key -> new TreeSet<>()).add(name);
          } else if (ModelFeature.RUNTIME_DETAILS.isIn(scenario.model())) {
            Optional.ofNullable(shown.get(name))
                .or(() -> ofRules)
                .ifPresent(each -> missing.computeIfAbsent(each, key -> new TreeSet<>()).add(name));
          }
        });
  }

  /** A scenario without services still has the default graph. */
  private static boolean isDeployed(Scenario scenario, String service) {
    return !scenario.machinery().services().application().components().isEmpty()
        || DiscoveredTarget.of(scenario).stream().anyMatch(each -> each.service().equals(service));
  }

  private static Set<String> decidedMetrics(MonitoringProfile profile) {
    return profile.metrics().allBindings(Model.DEFAULT).stream()
        .filter(each -> DECIDED.matcher(each.signal().name()).matches())
        .flatMap(each -> each.sampleNames().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether a missing runtime could be the reason that an alert stays silent. */
  boolean leavesOpen(AdoptedAlert alert) {
    return !openMetrics.isEmpty()
        && (alert.metrics().stream().anyMatch(openMetrics::contains)
            || alert.readings().stream()
                .filter(each -> each.selector().metric().equals("up"))
                .anyMatch(each -> ScrapeJob.ofServices().contains(ScrapeJob.named(each.job()))));
  }
}
