package dev.skew.alerts.coverage;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.Targets;
import dev.skew.world.application.Application;
import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Step;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services, workloads and data stores of a system, and how much its users depend on each. */
public final class Components {
  private static final Pattern WORD_BREAK =
      Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z][a-z])|(?<=[a-z]{2}[a-z0-9])(?=[A-Z])");

  private final CallGraph graph;
  private final Map<String, String> kinds = new LinkedHashMap<>();
  private final Map<String, Use> uses = new TreeMap<>();
  private final Map<String, Map<String, Use>> below = new HashMap<>(); // never iterated

  /**
   * Calls for each request.
   *
   * @param required those without which the request fails
   */
  record Use(double calls, double required) {
    private Use plus(Use other) {
      return new Use(calls + other.calls, required + other.required);
    }

    private Use times(double factor, boolean isRequired) {
      return new Use(calls * factor, isRequired ? required * factor : 0);
    }
  }

  /** A call, a route or a delivery from one component to another. */
  public record Edge(String from, String to) {}

  public Components(Scenario system, List<ApplicableFault> faults) {
    boolean hasServices =
        faults.stream().anyMatch(each -> each.target().values().containsKey("service"));
    this.graph = hasServices ? system.machinery().services() : CallGraph.NONE;
    graph.serviceNames().forEach(name -> kinds.put(name, label(application().kindOf(name))));
    for (ApplicableFault each : faults) {
      kinds.putIfAbsent(
          each.component(), each.target().values().getOrDefault("type", each.component()));
    }
    kinds.remove(Targets.SYSTEM);
    double total = system.workloads().stream().mapToDouble(Components::rate).sum();
    for (Workload each : system.workloads()) {
      if (hasServices && each.targetName().equals(Workload.Target.SERVICES.label())) {
        String entry = Objects.requireNonNullElse(each.entry(), graph.serviceNames().get(0));
        add(uses, usesOf(entry, ""), rate(each) / total, true);
      }
    }
  }

  private static double rate(Workload workload) {
    return workload.arrival() instanceof Workload.Arrival.Open open
        ? open.perSecond()
        : workload.arrival().sessions();
  }

  private static String label(Kind kind) {
    return kind instanceof Kind.Plain
        ? "service"
        : kind instanceof Kind.MessageQueue
            ? "queue"
            : kind.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  Application application() {
    return graph.application();
  }

  /** By name, the kind of each: {@code service}, {@code ingress}, a role, and so on. */
  public Map<String, String> kinds() {
    return Collections.unmodifiableMap(kinds);
  }

  public List<Edge> edges() {
    Stream<Edge> probes =
        graph.serviceNames().stream()
            .flatMap(
                name ->
                    application().kindOf(name) instanceof Kind.Prober prober
                        ? prober.probes().stream().map(probe -> new Edge(name, probe.to()))
                        : Stream.empty());
    return Stream.concat(
            graph.edges().stream().map(call -> new Edge(call.from(), call.to())), probes)
        .filter(each -> kinds.containsKey(each.to))
        .distinct()
        .toList();
  }

  List<CallGraph.Call> callsTo(String component) {
    return graph.edges().stream().filter(call -> call.to().equals(component)).toList();
  }

  Use useOf(String component) {
    return uses.getOrDefault(component, new Use(0, 0));
  }

  /** Roughly the fraction of the requests of users that need a component. */
  public double share(String component) {
    return Math.min(1, useOf(component).required);
  }

  /** What one request for an endpoint, or for any if it is empty, calls in the end. */
  private Map<String, Use> usesOf(String service, String endpoint) {
    Map<String, Use> all = new TreeMap<>(Map.of(service, new Use(1, 1)));
    Map<String, Use> known = below.putIfAbsent(service + " " + endpoint, all);
    if (known != null) {
      return new TreeMap<>(known);
    }
    Component component = application().components().get(service);
    if (application().kindOf(service) instanceof Kind.Ingress ingress) {
      ingress.routes().forEach(route -> add(all, usesOf(route.to(), ""), route.share(), true));
    } else if (component == null) {
      graph.edges().stream()
          .filter(call -> call.from().equals(service))
          .forEach(call -> add(all, usesOf(call.to(), ""), call.share(), !call.optional()));
    } else if (component.endpoints().isEmpty()) {
      addSteps(all, component.calls(), 1);
    }
    for (Endpoint each : application().endpointsOf(service)) {
      addSteps(
          all,
          each.calls(),
          endpoint.isEmpty() ? each.share() : each.name().equals(endpoint) ? 1 : 0);
    }
    return all;
  }

  private void addSteps(Map<String, Use> all, List<Step> steps, double share) {
    for (Step step : steps) {
      add(all, usesOf(step.to(), step.endpoint()), share * step.share(), !step.optional());
      if (!step.cachedIn().isEmpty()) {
        add(all, usesOf(step.cachedIn(), ""), share * step.share(), false);
      }
    }
  }

  private static void add(
      Map<String, Use> sums, Map<String, Use> more, double factor, boolean isRequired) {
    more.forEach((name, use) -> sums.merge(name, use.times(factor, isRequired), Use::plus));
  }

  /** The components that a text names, as in {@code web-0:8080} or {@code PaymentsDown}. */
  public Set<String> namedIn(String text) {
    String[] words = WORD_BREAK.split(text, -1);
    Set<String> named = new TreeSet<>();
    for (int from = 0; from < words.length; ) {
      int next = from + 1;
      String longest = "";
      StringBuilder name = new StringBuilder();
      for (int end = from; end < words.length && end < from + 8; end++) {
        name.append(end == from ? "" : "-").append(words[end].toLowerCase(Locale.ROOT));
        if (kinds.containsKey(name.toString())) {
          longest = name.toString();
          next = end + 1;
        }
      }
      named.add(longest);
      from = next;
    }
    named.remove("");
    return named;
  }

  /** Some components, and the consumers of the queues among them, whose failures a queue shows. */
  public Set<String> withConsumers(Set<String> names) {
    Set<String> all = new TreeSet<>(names);
    for (String name : names) {
      if (application().kindOf(name) instanceof Kind.MessageQueue queue) {
        all.add(queue.consumer());
      }
    }
    return all;
  }

  /** The components that the series of an alert come from or describe. */
  public Set<String> readBy(AdoptedAlert alert) {
    Set<String> values = new TreeSet<>();
    for (Reading each : alert.readings()) {
      values.addAll(each.services());
      each.series()
          .forEach(
              series -> series.with(Labels.NAME, "").forEach((name, value) -> values.add(value)));
    }
    return values.stream()
        .flatMap(each -> namedIn(each).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
