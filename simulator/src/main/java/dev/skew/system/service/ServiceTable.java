package dev.skew.system.service;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.CallGraph.Call;
import dev.skew.rehearse.scenario.CallGraph.LatencyMeter;
import dev.skew.rehearse.scenario.CallGraph.Service;
import dev.skew.rehearse.scenario.CallGraph.ShedPolicy;
import dev.skew.rehearse.scenario.CallGraph.Shedding;
import dev.skew.rehearse.scenario.Distribution;
import dev.skew.rehearse.scenario.DistributionTable;
import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.MappedShape;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The fields of {@code services}. */
final class ServiceTable {

  private static final int MAX_SERVICES = 100;
  private static final Shape<Duration> TIME =
      Scalars.duration(Duration.ofMillis(1), Duration.ofMinutes(1));

  private static final Field<Shedding, Duration> TARGET =
      Field.of(
          "target",
          TIME,
          Shedding::target,
          "For codel: maximum wait while there is a standing queue.");
  private static final Field<Shedding, Duration> INTERVAL =
      Field.of(
          "interval",
          TIME,
          Shedding::interval,
          "For codel: maximum wait otherwise, and time until a queue counts as standing.");
  private static final ObjectShape<Shedding> SHEDDING =
      ObjectShape.of(
              "shedding",
              Shedding.DEFAULT,
              "Load shedding: rejecting requests before the queue is full.")
          .field(
              "by",
              Shapes.choice(ShedPolicy.values()),
              Shedding::by,
              "Shed by queue length, queueing delay (codel) or request priority.")
          .field(
              "limit",
              Scalars.count(1, 1_000_000),
              Shedding::limit,
              "For queue-length: length at which only critical requests are admitted.")
          .with(TARGET, INTERVAL)
          .check(ServiceTable::checkInterval, TARGET, INTERVAL)
          .makeRecord();

  private static final Field<Service, String> NAME =
      Field.required(
          "name",
          Scalars.name("a name"),
          Service::name,
          "Service name, as used in topology.nodes.");
  private static final Field<Service, Integer> CONCURRENCY =
      Field.of(
          "concurrency",
          Scalars.count(1, 100_000),
          Service::concurrency,
          "Maximum concurrent requests per instance, including those waiting on a dependency.");
  private static final Field<Service, Integer> QUEUE =
      Field.of(
          "queue",
          Scalars.count(0, 1_000_000),
          Service::queue,
          "Request queue length. Excess requests are rejected.");
  private static final Field<Service, Distribution> WORK =
      Field.of(
          "work",
          DistributionTable.DISTRIBUTION,
          Service::work,
          "Processing time per request, excluding dependencies.");
  private static final Field<Service, Shedding> SHED =
      Field.of("shed", SHEDDING, Service::shed, "Load shedding policy.");
  private static final Field<Service, Boolean> STATEFUL =
      Field.of(
          "stateful",
          Scalars.BOOLEAN,
          Service::stateful,
          "Apply writes in this service. Callers route to the instance that owns the key.");
  private static final Field<Service, Boolean> IDEMPOTENCY =
      Field.of(
          "idempotency",
          Scalars.BOOLEAN,
          Service::idempotency,
          "Deduplicate writes by idempotency key.");

  private static final Field<Service, LatencyMeter> MEASURES_LATENCY_WITH =
      Field.of(
          "measuresLatencyWith",
          Shapes.choice(LatencyMeter.values()),
          Service::measuresLatencyWith,
          "Clock used for latency-aware load balancing across callee instances.");

  private static final ObjectShape<Service> SERVICE_DEFAULTS =
      settings(ObjectShape.of("service-defaults", Service.DEFAULT, "Defaults for all services."))
          .make(values -> service(values, ""));
  private static final ObjectShape<Service> SERVICE =
      settings(ObjectShape.of("service", Service.DEFAULT, "One service.").with(NAME))
          .make(values -> service(values, values.get(NAME)));

  /** The fields of {@code services} as written in the file. */
  private record Parts(
      Service standard,
      Call standardEdge,
      List<Service> services,
      List<Call> edges,
      boolean deadlines,
      boolean cancellation) {}

  private static final Parts TEMPLATE =
      new Parts(Service.DEFAULT, Call.DEFAULT, List.of(), List.of(), false, false);

  private static final Field<Parts, Service> DEFAULT_SERVICE =
      Field.of("default", SERVICE_DEFAULTS, Parts::standard, "Defaults for all services.");
  private static final Field<Parts, Call> DEFAULT_EDGE =
      Field.of("defaultEdge", CallTable.STANDARD, Parts::standardEdge, "Defaults for all edges.");
  private static final Field<Parts, List<Service>> SERVICES =
      Field.of(
              "graph",
              Shapes.list(SERVICE, 1, MAX_SERVICES),
              Parts::services,
              "Services; the first receives user requests (default: api-gw, svc-auth, svc-user,"
                  + " svc-order, database).")
          .inheriting(values -> List.of(values.get(DEFAULT_SERVICE)));
  private static final Field<Parts, List<Call>> EDGES =
      Field.of(
              "edges",
              Shapes.list(CallTable.EDGE, 0, 1_000),
              Parts::edges,
              "Dependencies, called sequentially. Requires graph.")
          .inheriting(values -> List.of(values.get(DEFAULT_EDGE)));
  private static final Field<Parts, Boolean> DEADLINES =
      Field.of(
          "deadlines",
          Scalars.BOOLEAN,
          Parts::deadlines,
          "Propagate deadlines, so callees skip expired requests.");
  private static final Field<Parts, Boolean> CANCELLATION =
      Field.of(
          "cancellation",
          Scalars.BOOLEAN,
          Parts::cancellation,
          "Propagate cancellation when a caller abandons a call.");
  private static final ObjectShape<Parts> PARTS =
      ObjectShape.of("services", TEMPLATE, "Service call graph.")
          .with(DEFAULT_SERVICE, DEFAULT_EDGE, SERVICES, EDGES, DEADLINES, CANCELLATION)
          .check(ServiceTable::checkServices, SERVICES)
          .check(ServiceTable::checkEdges, SERVICES, EDGES)
          .make(ServiceTable::parts);

  static final Shape<CallGraph> GRAPH = new MappedShape<>(PARTS, ServiceTable::graph);

  /** The default graph, a shop in which half of the requests are orders. */
  static final CallGraph DEFAULT_GRAPH = graph(TEMPLATE);

  private ServiceTable() {}

  private static ObjectShape.Builder<Service> settings(ObjectShape.Builder<Service> builder) {
    return builder.with(
        CONCURRENCY, QUEUE, WORK, SHED, STATEFUL, IDEMPOTENCY, MEASURES_LATENCY_WITH);
  }

  private static Service service(Values values, String name) {
    return new Service(
        name,
        values.get(CONCURRENCY),
        values.get(QUEUE),
        values.get(WORK),
        values.get(SHED),
        values.get(STATEFUL),
        values.get(IDEMPOTENCY),
        values.get(MEASURES_LATENCY_WITH));
  }

  private static Parts parts(Values values) {
    return new Parts(
        values.get(DEFAULT_SERVICE),
        values.get(DEFAULT_EDGE),
        values.get(SERVICES),
        values.get(EDGES),
        values.get(DEADLINES),
        values.get(CANCELLATION));
  }

  private static CallGraph graph(Parts parts) {
    boolean isCustom = !parts.services().isEmpty();
    return new CallGraph(
        isCustom ? parts.services() : defaultServices(parts.standard()),
        isCustom ? parts.edges() : defaultEdges(parts.standardEdge()),
        parts.deadlines(),
        parts.cancellation());
  }

  private static List<Service> defaultServices(Service defaults) {
    List<Service> services = new ArrayList<>();
    for (String name : List.of("api-gw", "svc-auth", "svc-user", "svc-order", "database")) {
      services.add(
          new Service(
              name,
              defaults.concurrency(),
              defaults.queue(),
              defaults.work(),
              defaults.shed(),
              name.equals("database"),
              defaults.idempotency(),
              defaults.measuresLatencyWith()));
    }
    return services;
  }

  private static List<Call> defaultEdges(Call defaults) {
    return List.of(
        defaults.between("api-gw", "svc-auth"),
        defaults.between("api-gw", "svc-user").forShare(0.5),
        defaults.between("api-gw", "svc-order").forShare(0.5),
        defaults.between("svc-user", "database"),
        defaults.between("svc-order", "database"));
  }

  private static void checkInterval(Values values) {
    if (values.get(INTERVAL).compareTo(values.get(TARGET)) < 0) {
      values.reject(INTERVAL, "must not be shorter than target, " + TIME.write(values.get(TARGET)));
    }
  }

  private static void checkServices(Values values) {
    Set<String> seen = new HashSet<>();
    for (Service service : values.get(SERVICES)) {
      if (!seen.add(service.name())) {
        values.reject(SERVICES, "duplicate service \"" + service.name() + "\"; remove one");
      }
    }
  }

  private static void checkEdges(Values values) {
    if (!values.isGiven(SERVICES)) {
      if (values.isGiven(EDGES)) {
        values.reject(EDGES, "requires graph, which defines the services");
      }
      return;
    }
    List<String> names = values.get(SERVICES).stream().map(Service::name).toList();
    Set<String> seen = new HashSet<>();
    for (Call edge : values.get(EDGES)) {
      for (String end : List.of(edge.from(), edge.to())) {
        if (!names.contains(end)) {
          values.reject(EDGES, "unknown service \"" + end + "\"" + Suggestions.hint(end, names));
        }
      }
      // If every edge points forward in the list of services, the graph has no cycle.
      if (names.indexOf(edge.from()) >= names.indexOf(edge.to())
          && names.contains(edge.from())
          && names.contains(edge.to())) {
        values.reject(
            EDGES,
            ("invalid edge %s:%s; list %s after %s in graph, because a service"
                    + " can only call later ones")
                .formatted(edge.from(), edge.to(), edge.to(), edge.from()));
      }
      if (!seen.add(edge.from() + ":" + edge.to())) {
        values.reject(
            EDGES, "duplicate edge \"" + edge.from() + ":" + edge.to() + "\"; remove one");
      }
    }
  }
}
