package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.compose.ServiceGraph;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.QueueProduct;
import dev.skew.setup.metrics.Traffic;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the section {@code services}. */
final class GraphText {

  private static final double MIN_WORK_SECONDS = 1e-6;

  private static final int MIN_TIMEOUT_SECONDS = 3;
  private static final int MAX_TIMEOUT_SECONDS = 1_000;

  /** A smaller share of errors is written as none. */
  private static final double MIN_ERROR_SHARE = 1e-5;

  /** A larger share of requests is written as all of them. */
  private static final double MAX_PARTIAL_SHARE = 0.999;

  private static final int DEFAULT_WORKERS = 200;
  private static final int MAX_WORKERS = 100_000;
  private static final int MIN_PROCESSES = 4;
  private static final int MAX_PARTITIONS = 256;

  private final List<Node> order;
  private final Load load;
  private final Notes notes;
  private final Pools pools;
  private final ProbeDraft probes;

  GraphText(List<Node> order, Load load, ProbeDraft probes, Notes notes) {
    this.probes = probes;
    this.order = order;
    this.load = load;
    this.notes = notes;
    this.pools =
        new Pools(order, load, node -> Objects.requireNonNullElse(workers(node), 1), notes);
  }

  /** Long enough for the slowest request, in whole seconds. */
  int timeoutSeconds() {
    double slowest =
        order.stream()
            .flatMap(each -> load.work(each).stream())
            .mapToDouble(Traffic.Latency::p99Seconds)
            .sum();
    return (int)
        Math.min(
            MAX_TIMEOUT_SECONDS, Math.max(MIN_TIMEOUT_SECONDS, Math.ceil(Load.HEADROOM * slowest)));
  }

  void write(YamlWriter yaml) {
    notes.assume(
        "A request makes each call of its service once, with a timeout of %ds and no retry%s"
            .formatted(
                timeoutSeconds(), hasRuntimes() ? ", unless its runtime has no timeout" : ""));
    yaml.begin("services");
    yaml.comment("Without work, a service takes 2ms for a request, besides its calls.");
    Map<String, Object> defaults = ServiceGraph.defaultEdge(timeoutSeconds() + "s");
    if (hasRuntimes()) {
      defaults.remove("timeout"); // it would override the timeouts of the runtimes
    }
    yaml.source(YamlText.compact(Entries.of("defaultEdge", defaults)));
    writeServices(yaml);
    writeEdges(yaml);
    yaml.end();
  }

  private void writeServices(YamlWriter yaml) {
    yaml.comment("A service can call only those after it.").begin("graph");
    if (!probes.isEmpty()) {
      yaml.source(YamlText.compactItems(List.of(probes.service())));
    }
    for (Node node : order) {
      if (node.role() != Node.Role.SYSTEM) {
        node.runtime.ifPresent(
            each ->
                yaml.comment(
                    YamlWriter.oneLine(
                        "The runtime of %s follows from %s.".formatted(node.name, each.evidence()),
                        200)));
        if (node.role() != Node.Role.APPLICATION) {
          citeCalls(node, yaml);
        }
        yaml.source(YamlText.compactItems(List.of(service(node))));
        if (node.role() == Node.Role.STAND_IN) {
          yaml.remark("stands in for " + node.product.orElseThrow().title());
        }
      }
    }
    yaml.end();
  }

  /** Routes and deliveries are not among the edges, so their sources go above the service. */
  private static void citeCalls(Node node, YamlWriter yaml) {
    node.calls().stream()
        .filter(each -> each.basis == Call.Basis.CORRECTION && each.source.isPresent())
        .forEach(each -> yaml.comment(node.arrow(each.to) + ": " + each.evidence));
  }

  private void writeEdges(YamlWriter yaml) {
    List<Node> callers =
        order.stream()
            .filter(each -> each.role() == Node.Role.APPLICATION && !each.calls().isEmpty())
            .toList();
    if (!callers.isEmpty()) {
      yaml.comment(
          "Each remark names the evidence. Add optional: true where a failure is tolerated.");
      yaml.begin("edges");
      for (Node caller : callers) {
        for (Call call : caller.calls()) {
          yaml.source(YamlText.compactItems(List.of(edge(caller, call))));
          yaml.remark(
              YamlWriter.oneLine(
                  call.evidence, call.basis == Call.Basis.CORRECTION ? Citation.MAX_LENGTH : 80));
        }
      }
      yaml.end();
    }
  }

  private boolean hasRuntimes() {
    return order.stream().anyMatch(each -> each.runtime.isPresent());
  }

  /**
   * The concurrency of an instance, or null for the default. A runtime's default is replaced if it
   * is a single process, or too small for the load.
   */
  private @Nullable Integer workers(Node node) {
    String answer = node.answers.get(Aspect.WORKERS);
    if (answer != null && !answer.equals(Aspect.UNLIMITED)) {
      return Integer.valueOf(answer);
    }
    double busy = load.rate(node) * load.seconds(node) / node.instances();
    if (node.runtime.isEmpty()) {
      int workers = Load.size(busy, DEFAULT_WORKERS, MAX_WORKERS);
      return workers == DEFAULT_WORKERS ? null : workers;
    }
    RuntimeDraft runtime = node.runtime.get();
    long threads = runtime.threads().orElse(1);
    Optional<Integer> stated = runtime.workers();
    int least = runtime.hasProcesses() ? MIN_PROCESSES : runtime.stack().workers();
    int workers = stated.orElse(Load.size(busy / threads, least, MAX_WORKERS));
    if (stated.isEmpty() && workers == runtime.stack().workers()) {
      return null;
    }
    if (stated.isEmpty() && answer == null) {
      notes.ask(
          Weights.ASSUMED_WORKERS,
          "Workers per instance, which the inputs do not state",
          "--set %s.workers=%d".formatted(node.ownName, workers * threads),
          "%s (%d)".formatted(node.ownName, workers));
    }
    return (int) Math.min(MAX_WORKERS, workers * threads);
  }

  private Map<String, Object> service(Node node) {
    // A process with several threads stays responsive, so it is not replaced.
    boolean hasThreads = node.runtime.flatMap(RuntimeDraft::threads).orElse(1) > 1;
    List<String> callees = node.calls().stream().map(each -> each.to.name).toList();
    Map<String, Object> service =
        Entries.of(
            "name",
            node.name,
            "partOf",
            node.server() == node ? null : node.server().name,
            "runtime",
            node.runtime.map(each -> each.stack().runtime()).orElse(null),
            "work",
            load.work(node).map(GraphText::distribution).orElse(null),
            "errors",
            load.errors(node) < MIN_ERROR_SHARE ? null : Units.percent(load.errors(node)),
            "concurrency",
            workers(node),
            "workerTimeout",
            hasThreads ? "none" : null);
    node.runtime.ifPresent(each -> service.putAll(each.serviceKeys()));
    service.putAll(MemoryLimits.of(node));
    probes
        .healthPathOf(node)
        .ifPresent(path -> service.put("health", withPath(service.get("health"), path)));
    switch (node.role()) {
      case INGRESS -> service.put("ingress", ingress(node));
      case CACHE -> service.put("cache", Caches.settings(node, load.lookups(node)));
      case EXTERNAL -> service.put("external", Map.of());
      case QUEUE -> service.put("messageQueue", queue(node));
      case APPLICATION -> service.putAll(Entries.of("endpoints", endpoints(node)));
      case STAND_IN, SYSTEM -> {}
    }
    if (node.isBackground && !callees.isEmpty()) {
      String every = Units.duration(Load.BACKGROUND_SECONDS);
      Object job = Entries.of("name", "poll", "every", every, "work", "10ms", "calls", callees);
      service.put("jobs", List.of(job));
    }
    return service;
  }

  private static Object withPath(@Nullable Object health, String path) {
    Map<Object, Object> keys = new LinkedHashMap<>(Map.of("path", path));
    if (health instanceof Map<?, ?> ofRuntime) {
      ofRuntime.forEach(keys::putIfAbsent);
    }
    return keys;
  }

  private static Object distribution(Traffic.Latency work) {
    String median = Units.duration(Math.max(MIN_WORK_SECONDS, work.p50Seconds()));
    String tail = Units.duration(Math.max(MIN_WORK_SECONDS, work.p99Seconds()));
    return median.equals(tail)
        ? median
        : Entries.of("percentiles", Entries.of("p50", median, "p99", tail));
  }

  /** The first endpoint takes the share that the others leave. */
  private List<Object> endpoints(Node node) {
    List<Object> endpoints = new ArrayList<>();
    for (Endpoints.Endpoint each : load.endpoints(node).list()) {
      String share = endpoints.isEmpty() ? null : Units.percent(each.share());
      endpoints.add(ServiceGraph.endpoint(each.name(), share, steps(node, each)));
    }
    return endpoints;
  }

  /** A request publishes its messages once its other calls have succeeded. */
  private static List<Object> steps(Node node, Endpoints.Endpoint endpoint) {
    return node.calls().stream()
        .filter(call -> call.isMadeBy(endpoint))
        .sorted(Comparator.comparing(call -> call.to.role() == Node.Role.QUEUE))
        .map(call -> step(call, endpoint))
        .toList();
  }

  private static Object step(Call call, Endpoints.Endpoint endpoint) {
    boolean isCached = call.cachedBy.filter(each -> each.list().contains(endpoint)).isPresent();
    return isCached && call.cache != null
        ? Entries.of("to", call.to.name, "cachedIn", call.cache.name)
        : call.to.name;
  }

  private Object ingress(Node node) {
    List<Object> routes = new ArrayList<>();
    for (Call call : node.calls()) {
      for (String path : call.paths.keySet()) {
        boolean isFirst = path.equals(call.paths.keySet().iterator().next());
        double part =
            isFirst ? 1 - Call.OCCASIONAL_SHARE * (call.paths.size() - 1) : Call.OCCASIONAL_SHARE;
        routes.add(
            ServiceGraph.route(
                path, call.to.name, routes.isEmpty() ? null : Units.percent(part * call.share)));
      }
    }
    if (node.site.hasTls()) {
      notes.assume("Certificates expire in 90 days");
    }
    return ServiceGraph.ingress(node.site.host(), node.site.hasTls() ? "90d" : null, routes);
  }

  /** The runtime that sets the defaults of a call: one to a service, an SQL database or Redis. */
  private static Optional<RuntimeDraft> runtimeOf(Node caller, Node callee) {
    boolean isPooled = callee.role() == Node.Role.SYSTEM && Pools.isPooled(callee.name);
    return caller.runtime.filter(
        runtime ->
            isPooled
                || (callee.isRedis() && runtime.impliesRedisClient())
                || callee.role() == Node.Role.APPLICATION
                || callee.role() == Node.Role.EXTERNAL);
  }

  private Map<String, Object> edge(Node caller, Call call) {
    boolean needsTimeout = hasRuntimes() && runtimeOf(caller, call.to).isEmpty();
    return Entries.of(
        "from",
        caller.name,
        "to",
        call.to.name,
        "share",
        call.shareInEndpoints() > MAX_PARTIAL_SHARE ? null : Units.percent(call.shareInEndpoints()),
        "optional",
        call.isOptional ? true : null,
        "cachedIn",
        call.cache == null || call.cachedBy.isPresent() ? null : call.cache.name,
        "timeout",
        needsTimeout ? timeoutSeconds() + "s" : null,
        "pool",
        pools.of(call));
  }

  private Map<String, Object> queue(Node node) {
    Node consumer = node.calls().get(0).to;
    int partitions = Load.size(load.rate(node) * load.seconds(consumer), 1, MAX_PARTITIONS);
    Map<String, Object> queue = Entries.of("consumer", consumer.name, "partitions", partitions);
    node.product
        .flatMap(each -> QueueProduct.named(each.title()))
        .ifPresent(
            product -> {
              queue.put("onFailure", product.onFailure().label());
              queue.put(product.retries().getKey(), product.retries().getValue());
            });
    return queue;
  }
}
