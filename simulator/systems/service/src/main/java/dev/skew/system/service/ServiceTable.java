package dev.skew.system.service;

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
import dev.skew.system.service.Blueprint.Declared;
import dev.skew.system.service.Blueprint.Edge;
import dev.skew.system.service.ServerTable.ServerParts;
import dev.skew.world.application.Application;
import dev.skew.world.application.NameResolution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The fields of {@code services}. */
final class ServiceTable {

  /** The concurrency of an event-driven program: the connections of an ingress-nginx worker. */
  private static final int CONNECTIONS = 16_384;

  private static final Distribution LITTLE_WORK =
      new Distribution.Constant(Duration.ofNanos(100_000));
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
  private static final Field<Declared, ServiceRuntime> RUNTIME =
      Field.of(
          "runtime",
          Shapes.lazyChoice(ServiceRuntime::all, ServiceRuntime::name),
          Declared::runtime,
          "The [stack](../docs/systems/services.md#runtimes) whose defaults apply to the settings that the file does not state.");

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

  private static final List<Field<Service, ?>> COMMON =
      List.of(WORK, SHED, STATEFUL, IDEMPOTENCY, MEASURES_LATENCY_WITH);

  private static final ObjectShape<Declared> SERVICE_DEFAULTS =
      settings(ObjectShape.of("service-defaults", Declared.DEFAULT, "Defaults for all services."))
          .make(values -> declared(values, "", ComponentTable.Parts.PLAIN));

  private static final ObjectShape<Declared> SERVICE =
      settings(
              ObjectShape.of("service", Declared.DEFAULT, "One service.")
                  .with(NAME.in(Declared::service)))
          .include(ComponentTable.SHAPE, Declared::parts)
          .check(ServiceTable::checkApplication)
          .make(values -> declared(values, values.get(NAME), ComponentTable.SHAPE.from(values)));

  private static final ObjectShape<NameResolution> NAME_RESOLUTION =
      ObjectShape.of("dns", NameResolution.DEFAULT, "How callers resolve names.")
          .field(
              "ttl",
              Scalars.duration(Duration.ZERO, Duration.ofDays(1)),
              NameResolution::ttl,
              "Time that an address is cached, which delays the effect of a failure.")
          .field(
              "timeout",
              TIME,
              NameResolution::timeout,
              "Time that a lookup waits for a name server that does not respond.")
          .makeRecord();

  private static final Blueprint TEMPLATE =
      new Blueprint(
          Declared.DEFAULT,
          Edge.of(Call.DEFAULT),
          List.of(),
          List.of(),
          /* deadlines= */ false,
          /* cancellation= */ false,
          NameResolution.DEFAULT);

  private static final Field<Blueprint, Declared> DEFAULT_SERVICE =
      Field.of("default", SERVICE_DEFAULTS, Blueprint::standard, "Defaults for all services.");
  private static final Field<Blueprint, Edge> DEFAULT_EDGE =
      Field.of(
          "defaultEdge", CallTable.STANDARD, Blueprint::standardEdge, "Defaults for all edges.");
  private static final Field<Blueprint, List<Declared>> SERVICES =
      Field.of(
              "graph",
              Shapes.list(SERVICE, 1, Application.MAX_SERVICES),
              Blueprint::services,
              "Services; the first receives user requests (default: api-gw, svc-auth, svc-user,"
                  + " svc-order, database).")
          .inheriting(values -> List.of(values.get(DEFAULT_SERVICE)));
  private static final Field<Blueprint, List<Edge>> EDGES =
      Field.of(
              "edges",
              Shapes.list(CallTable.EDGE, 0, 1_000),
              Blueprint::edges,
              "Dependencies and their settings. A service without endpoints calls them in order."
                  + " Requires graph.")
          .inheriting(values -> List.of(values.get(DEFAULT_EDGE)));

  private static final ObjectShape<Blueprint> BLUEPRINT =
      ObjectShape.of("services", TEMPLATE, "Service call graph.")
          .with(DEFAULT_SERVICE, DEFAULT_EDGE, SERVICES, EDGES)
          .field(
              "deadlines",
              Scalars.BOOLEAN,
              Blueprint::deadlines,
              "Propagate deadlines, so callees skip expired requests.")
          .field(
              "cancellation",
              Scalars.BOOLEAN,
              Blueprint::cancellation,
              "Propagate cancellation when a caller abandons a call.")
          .field("dns", NAME_RESOLUTION, Blueprint::dns, "Name resolution.")
          .unique(SERVICES, Declared::name, "duplicate service \"%s\"; remove one")
          .check(ServiceTable::checkReferences, SERVICES, EDGES)
          .makeRecord();

  static final Shape<CallGraph> GRAPH = new MappedShape<>(BLUEPRINT, ServiceTable::graph);

  /** The default graph, a shop in which half of the requests are orders. */
  static final CallGraph DEFAULT_GRAPH = graph(TEMPLATE);

  private ServiceTable() {}

  private static ObjectShape.Builder<Declared> settings(ObjectShape.Builder<Declared> builder) {
    builder.with(RUNTIME).include(ServerTable.SHAPE, Declared::server);
    COMMON.forEach(field -> builder.with(field.in(Declared::service)));
    return builder;
  }

  /** The defaults for application servers do not apply to other programs. */
  private static Declared declared(Values values, String name, ComponentTable.Parts parts) {
    ServiceRuntime runtime = parts.isApplication() ? values.get(RUNTIME) : ServiceRuntime.NONE;
    ServerParts stated = ServerTable.SHAPE.from(values);
    ServerParts server = stated.or(runtime.server());
    Service service =
        new Service(
            name,
            parts.isApplication()
                ? server.concurrency().orElse(Service.DEFAULT.concurrency())
                : ServerTable.ownConcurrency(values).orElse(CONNECTIONS),
            server.queue().orElse(Service.DEFAULT.queue()),
            !parts.isInfrastructure() || values.isGiven(WORK) ? values.get(WORK) : LITTLE_WORK,
            values.get(SHED),
            values.get(STATEFUL),
            values.get(IDEMPOTENCY),
            values.get(MEASURES_LATENCY_WITH));
    return new Declared(service, parts, runtime, parts.isApplication() ? stated : ServerParts.NONE);
  }

  private static void checkApplication(Values values) {
    if (ComponentTable.SHAPE.from(values).isApplication()) {
      MemoryTable.checkHeap(values, values.get(RUNTIME));
    } else {
      Stream.concat(Stream.of(RUNTIME), ServerTable.OF_APPLICATIONS.stream())
          .filter(values::isGiven)
          .forEach(field -> values.reject(field, "applies only to application servers; remove it"));
    }
  }

  private static CallGraph graph(Blueprint given) {
    if (!given.services().isEmpty()) {
      return given.toGraph();
    }
    return new Blueprint(
            given.standard(),
            given.standardEdge(),
            defaultServices(given.standard()),
            defaultEdges(given.standardEdge().call()).stream().map(Edge::of).toList(),
            given.deadlines(),
            given.cancellation(),
            given.dns())
        .toGraph();
  }

  private static List<Declared> defaultServices(Declared standard) {
    Service defaults = standard.service();
    List<Declared> services = new ArrayList<>();
    for (String name : List.of("api-gw", "svc-auth", "svc-user", "svc-order", "database")) {
      Service service =
          new Service(
              name,
              defaults.concurrency(),
              defaults.queue(),
              defaults.work(),
              defaults.shed(),
              name.equals("database"),
              defaults.idempotency(),
              defaults.measuresLatencyWith());
      services.add(new Declared(service, standard.parts(), standard.runtime(), standard.server()));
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

  private static void checkReferences(Values values) {
    if (values.isGiven(SERVICES)) {
      new BlueprintCheck(BLUEPRINT.from(values), values.place())
          .run(
              problem -> values.reject(SERVICES, problem),
              problem -> values.reject(EDGES, problem));
    } else if (values.isGiven(EDGES)) {
      values.reject(EDGES, "requires graph, which defines the services");
    }
  }
}
