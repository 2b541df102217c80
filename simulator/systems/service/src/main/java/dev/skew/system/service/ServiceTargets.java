package dev.skew.system.service;

import dev.skew.kernel.Searches;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ComposeAddress;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.ScheduledJob;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.network.Latency;
import dev.skew.world.plugin.Plugins;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The services, endpoints, calls and jobs of a scenario, as the fault catalog refers to them. The
 * variable {@code work} is the median processing time in milliseconds, and {@code requests} marks a
 * component that requests pass through. {@code noEviction} marks a server that rejects writes when
 * it is full.
 */
record ServiceTargets(ServiceScope services, FaultScope scope, Set<String> background) {
  /** Good and bad releases share it, and it follows those that precede every course drill. */
  private static final String NEXT_VERSION = "v2.3.0";

  /** A slower service counts as this fast, so that every slowdown is one. */
  private static final double MAX_WORK_MILLIS = 200;

  ServiceTargets(ServiceScope services, FaultScope scope) {
    this(services, scope, neededInBackground(services));
  }

  /** The consumers of queues, and all that they and the scheduled jobs call. */
  private static Set<String> neededInBackground(ServiceScope services) {
    List<String> starts = new ArrayList<>();
    services
        .graph()
        .application()
        .components()
        .forEach(
            (name, component) -> {
              if (component.kind() instanceof Kind.MessageQueue queue) {
                starts.add(queue.consumer());
              }
              component.jobs().forEach(job -> starts.addAll(services.callees(name, job.name())));
            });
    return new TreeSet<>(Searches.reachable(starts, each -> services.callees(each, "").stream()));
  }

  List<IncidentTarget> all() {
    List<IncidentTarget> all = new ArrayList<>();
    for (String service : services.names(Kind.Plain.class::isInstance)) {
      ChaosLine release =
          ChaosLine.chaos(RolloutFaults.Release.class)
              .with("service", service)
              .with("version", nextVersion(service));
      all.add(new IncidentTarget("service", service, valuesOf(service), release.toString()));
      for (String callee : services.callees(service, "")) {
        addCall(service, callee, all);
      }
      addHandlers(service, all);
    }
    services.names(kind -> true).forEach(service -> addByKind(service, all));
    return all;
  }

  private void addByKind(String service, List<IncidentTarget> all) {
    Kind kind = services.kindOf(service);
    Map<String, String> values = valuesOf(service);
    if (ModelFeature.PROCESS_LIMITS.isIn(services.model())) {
      values.put("freezable", service);
    }
    if (!services.graph().application().storageOf(service).evicts()) {
      values.put("noEviction", service);
    }
    if (kind instanceof Kind.Ingress ingress) {
      if (!ingress.host().isEmpty()) {
        values.put("host", ingress.host());
      }
      all.add(new IncidentTarget("site", service, values));
      if (ServiceScope.hasTls(kind)) {
        all.add(new IncidentTarget("tls", service, values));
      }
    } else if (kind instanceof Kind.MessageQueue queue) {
      all.add(new IncidentTarget("queue", service, values));
      all.add(new IncidentTarget("consumer", queue.consumer(), valuesOf(queue.consumer())));
    } else if (kind instanceof Kind.Cache || kind instanceof Kind.Prober) {
      all.add(new IncidentTarget(kind instanceof Kind.Cache ? "cache" : "prober", service, values));
    }
  }

  /** The only endpoint of a service is the service. */
  private void addHandlers(String service, List<IncidentTarget> all) {
    Component component = services.graph().application().components().get(service);
    if (component == null) {
      return;
    }
    for (Endpoint each : component.endpoints()) {
      if (component.endpoints().size() > 1) {
        all.add(new IncidentTarget("endpoint", service, part(service, "endpoint", each.name())));
      }
    }
    for (ScheduledJob each : component.jobs()) {
      Map<String, String> job = part(service, "job", each.name());
      job.put("work", millis(each.typicalWorkNanos() / 1e6));
      job.put(IncidentTarget.PERIOD, Long.toString(each.typicalPeriodNanos() / SimTime.SECOND));
      all.add(new IncidentTarget("job", service, job));
    }
  }

  private void addCall(String caller, String callee, List<IncidentTarget> all) {
    Map<String, String> call = part(caller, "dependency", callee);
    ComposeFacts compose = ServiceAddresses.composeOf(scope);
    ComposeAddress address = new ServiceAddresses(services.graph(), caller, compose).of(callee);
    call.put("prefix", ServiceEnvironment.variableName(callee, compose));
    call.put("addressVariable", address.variable());
    call.put("oldAddress", address.outdated());
    if (isQueue(callee) || callsInBackground(caller, callee)) {
      addLoss(callee, call);
    }
    all.add(new IncidentTarget("call", caller, call));
    if (services.hasPool(caller, callee)) {
      Map<String, String> pool = new TreeMap<>(call);
      pool.keySet().removeAll(List.of(IncidentTarget.PART, IncidentTarget.LOSS)); // all pools leak
      all.add(new IncidentTarget("pool", caller, pool));
    }
    boolean isService = !services.graph().instancesOf(callee).isEmpty();
    boolean isExternal = services.kindOf(callee) instanceof Kind.External;
    Map<String, String> called = isService ? valuesOf(callee) : new TreeMap<>();
    called.putAll(
        Map.of("service", callee, "name", callee, "host", callee, "caller", objectOf(caller)));
    called.put(IncidentTarget.CALLING_SERVICE, caller);
    addLoss(callee, called);
    if (isExternal) {
      called.put("external", callee);
    }
    all.add(nameOf(caller, callee, called));
    all.add(new IncidentTarget("callee", callee, called));
    if (isExternal || !isService) {
      all.add(new IncidentTarget(isExternal ? "external" : "database", callee, called));
    }
  }

  /**
   * The name of a callee: a {@code connection} if the caller keeps one open, otherwise a {@code
   * lookup}.
   */
  private IncidentTarget nameOf(String caller, String callee, Map<String, String> called) {
    if (!services.keepsConnections(caller, callee)) {
      return new IncidentTarget("lookup", callee, called);
    }
    Map<String, String> values = new TreeMap<>(called);
    values.replace(IncidentTarget.LOSS, "new connections to it fail");
    return new IncidentTarget("connection", callee, values);
  }

  private Map<String, String> part(String service, String variable, String name) {
    Map<String, String> values = valuesOf(service);
    values.putAll(Map.of(IncidentTarget.PART, name, variable, name));
    return values;
  }

  private Map<String, String> valuesOf(String service) {
    Map<String, String> values =
        new TreeMap<>(
            Map.of(
                "service", service, "object", objectOf(service), "version", nextVersion(service)));
    values.put("work", millis(Math.min(MAX_WORK_MILLIS, workOf(service).sampleNanos(0.5) / 1e6)));
    values.put("waiting", worksOnCpus(service) ? " --waiting" : "");
    if (!isOnlyConsumer(service)) {
      values.put("requests", service);
    }
    if (!jobsOf(service).isEmpty()) {
      values.put(IncidentTarget.RUNS_JOBS, service);
    }
    addLoss(service, values);
    return values;
  }

  private List<ScheduledJob> jobsOf(String service) {
    Component component = services.graph().application().components().get(service);
    return component == null ? List.of() : component.jobs();
  }

  /** Another caller of the same callee may serve only requests. */
  private boolean callsInBackground(String caller, String callee) {
    return background.contains(caller)
        || jobsOf(caller).stream()
            .anyMatch(job -> services.callees(caller, job.name()).contains(callee));
  }

  private boolean isQueue(String component) {
    return Stream.concat(
            Stream.of(component), services.graph().application().rolesOf(component).stream())
        .anyMatch(each -> services.kindOf(each) instanceof Kind.MessageQueue);
  }

  /** A release of the tag that pods already run would not replace them. */
  private String nextVersion(String service) {
    boolean isTaken =
        Plugins.of(Placed.Host.class).stream()
            .anyMatch(host -> host.versions(service, scope).contains(NEXT_VERSION));
    return isTaken ? "v2.3.1" : NEXT_VERSION;
  }

  /** Requests can succeed while the work behind them fails. */
  private void addLoss(String component, Map<String, String> values) {
    if (isQueue(component)) {
      values.put(IncidentTarget.LOSS, "messages are not published");
    } else if (background.contains(component)) {
      values.put(IncidentTarget.LOSS, "messages or jobs that need it can fail");
    }
  }

  /** The work of its busiest endpoint. */
  private Latency workOf(String service) {
    return services
        .busiestEndpoint(service)
        .flatMap(Endpoint::work)
        .orElseGet(
            () ->
                services.graph().services().stream()
                    .filter(each -> each.name().equals(service))
                    .findFirst()
                    .orElseThrow()
                    .work());
  }

  private static String millis(double value) {
    return new BigDecimal(Math.max(0.1, value), new MathContext(2)).toPlainString();
  }

  private boolean isOnlyConsumer(String service) {
    Predicate<Kind> feeds =
        kind -> kind instanceof Kind.MessageQueue queue && queue.consumer().equals(service);
    return !services.names(feeds).isEmpty()
        && !service.equals(services.graph().entry())
        && services.graph().edges().stream()
            .filter(edge -> edge.name().to().equals(service))
            .allMatch(edge -> feeds.test(services.kindOf(edge.name().from())));
  }

  /** Whether a slowdown adds CPU time, unless it says that it waits. */
  private boolean worksOnCpus(String service) {
    return ServicePlan.isPlaced(service, scope)
        || MachineProcessor.isUsed(services.model(), services.kindOf(service));
  }

  /** The arguments by which kubectl finds a service. */
  private String objectOf(String service) {
    return Placed.ofRole(ServiceSystem.ROLE, scope).stream()
        .filter(each -> each.program().equals(service))
        .map(each -> "deployment/" + each.workload() + " -n " + each.namespace())
        .findFirst()
        .orElse("deployment/" + service);
  }
}
