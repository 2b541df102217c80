package dev.skew.rehearse.assume;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.application.Component;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Pool;
import dev.skew.world.application.Server;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries of the section {@code services} as a file has them, beside the graph that they give.
 */
final class ServiceEntries {
  /** A timeout of {@code none} is longer than any that a scenario can state. */
  private static final Duration LONGEST_TIMEOUT = Duration.ofHours(1);

  private static final List<Aspect> OF_ROUTES =
      List.of(Aspect.TIMEOUT, Aspect.RETRIES, Aspect.KEEPALIVE);

  final YamlValue root;
  final Scenario scenario;
  final CallGraph graph;
  private final Map<List<String>, YamlValue> entries = new LinkedHashMap<>();
  private final Map<List<String>, CallGraph.Call> calls = new HashMap<>(); // never iterated

  /** Takes a valid text with the {@code services} of the scenario. */
  ServiceEntries(String text, Scenario scenario) {
    this.root = YamlValue.ofValid("", text);
    this.scenario = scenario;
    root.itemsAt("services", "graph")
        .forEach(each -> entries.put(List.of(each.textAt("name"), ""), each));
    root.itemsAt("services", "edges")
        .forEach(each -> entries.put(List.of(each.textAt("from"), each.textAt("to")), each));
    // The default graph is an example, and describes nobody's system.
    this.graph = entries.isEmpty() ? CallGraph.NONE : scenario.machinery().services();
    graph.edges().forEach(each -> calls.put(List.of(each.from(), each.to()), each));
  }

  /** The settings of applications, caches and queues, which a map can doubt. */
  List<SettingName> names() {
    return statable().stream()
        .filter(
            name ->
                switch (name.aspect().scope) {
                  case CALL, SERVER -> kindOf(name.component()) instanceof Kind.Plain;
                  case CACHE, QUEUE -> true;
                  case USERS -> false;
                })
        .toList();
  }

  /** Every setting that an answer can name. */
  List<SettingName> statable() {
    return Stream.of(Aspect.values()).flatMap(this::candidates).filter(this::exists).toList();
  }

  private Stream<SettingName> candidates(Aspect aspect) {
    return switch (aspect.scope) {
      case CALL ->
          graph.edges().stream().map(call -> new SettingName(call.from(), call.to(), aspect));
      case SERVER, CACHE, QUEUE ->
          graph.serviceNames().stream().map(service -> new SettingName(service, "", aspect));
      case USERS -> Stream.of(new SettingName(Aspect.USERS, "", aspect));
    };
  }

  private boolean exists(SettingName name) {
    Kind kind = kindOf(name.component());
    Aspect aspect = name.aspect();
    return switch (aspect.scope) {
      case CALL ->
          kind instanceof Kind.Plain
              ? canHaveEntry(name) && (aspect != Aspect.WAIT || poolOf(name).isPresent())
              : (kind instanceof Kind.Ingress && OF_ROUTES.contains(aspect))
                  || (kind instanceof Kind.MessageQueue && aspect == Aspect.TIMEOUT);
      case SERVER ->
          kind instanceof Kind.Plain || (kind instanceof Kind.Ingress && aspect == Aspect.WORKERS);
      case CACHE -> kind instanceof Kind.Cache;
      case QUEUE -> kind instanceof Kind.MessageQueue;
      case USERS -> !root.itemsAt("workloads").isEmpty();
    };
  }

  /**
   * A service without endpoints calls each of its listed edges, so listing a call that only its
   * jobs make would change its requests.
   */
  private boolean canHaveEntry(SettingName call) {
    Component caller = graph.application().components().get(call.component());
    return caller == null
        || !caller.endpoints().isEmpty()
        || caller.calls().stream()
            .anyMatch(
                step -> step.to().equals(call.callee()) || step.cachedIn().equals(call.callee()));
  }

  /** The value that runs use. */
  SettingValue valueOf(SettingName name) {
    Kind kind = kindOf(name.component());
    String value =
        switch (name.aspect()) {
          case TIMEOUT -> limit(callOf(name).timeout());
          case WAIT -> limit(poolOf(name).orElseThrow().maxWait());
          case POOL -> poolOf(name).map(pool -> Integer.toString(pool.size())).orElse(Aspect.NONE);
          case PATIENCE -> Quantities.duration(scenario.workloads().get(0).requests().timeout());
          case RETRIES -> Integer.toString(callOf(name).retry().attempts());
          case KEEPALIVE ->
              limit(
                  graph
                      .application()
                      .clientOf(name.component() + ":" + name.callee())
                      .idleTimeout());
          case SCRAPES -> serverOf(name).scrapesNeedWorker() ? "workers" : "separate";
          case OPTIONAL -> Boolean.toString(callOf(name).optional());
          case TTL -> ((Kind.Cache) kind).ttl().map(Quantities::duration).orElse(Aspect.NONE);
          case DELIVERIES -> deliveries((Kind.MessageQueue) kind);
          case HEALTH -> serverOf(name).health().calls().isEmpty() ? Aspect.NONE : "databases";
          case ABANDONED -> serverOf(name).countsAbandoned().label();
          case WORKERS ->
              Integer.toString(
                  graph
                      .services()
                      .get(graph.serviceNames().indexOf(name.component()))
                      .concurrency());
        };
    return new SettingValue(name, value);
  }

  private static String limit(Duration duration) {
    return duration.compareTo(LONGEST_TIMEOUT) > 0 ? Aspect.NONE : Quantities.duration(duration);
  }

  private static String deliveries(Kind.MessageQueue queue) {
    return queue.maxDeliveries() == 0 ? Aspect.UNLIMITED : Integer.toString(queue.maxDeliveries());
  }

  /** Whether the entry of its edge or component has the setting. */
  boolean isWritten(SettingName name) {
    return inEntry(name, name.aspect().path()).isPresent();
  }

  /** A value in the entry to which a setting belongs. */
  Optional<YamlValue> inEntry(SettingName name, List<String> path) {
    return Optional.ofNullable(entries.get(List.of(name.component(), name.callee())))
        .map(entry -> entry.at(path.toArray(String[]::new)));
  }

  /** What {@code defaultEdge} or {@code default} has for a kind of setting. */
  Optional<YamlValue> defaultOf(Aspect aspect) {
    return Optional.ofNullable(
            root.at("services", aspect.scope == Aspect.Scope.CALL ? "defaultEdge" : "default"))
        .map(entry -> entry.at(aspect.path().toArray(String[]::new)));
  }

  /** Each session of a closed workload counts as one request per second. */
  double requestsPerSecond() {
    return scenario.workloads().stream()
        .map(Workload::arrival)
        .mapToDouble(
            each -> each instanceof Workload.Arrival.Open open ? open.perSecond() : each.sessions())
        .sum();
  }

  Kind kindOf(String component) {
    return graph.application().kindOf(component);
  }

  Server serverOf(SettingName name) {
    return graph.application().serverOf(name.component());
  }

  Optional<Pool> poolOf(SettingName name) {
    return Optional.ofNullable(
        graph.application().pools().get(name.component() + ":" + name.callee()));
  }

  private CallGraph.Call callOf(SettingName name) {
    return Objects.requireNonNull(calls.get(List.of(name.component(), name.callee())));
  }

  boolean isDataStore(String callee) {
    return !entries.containsKey(List.of(callee, ""));
  }
}
