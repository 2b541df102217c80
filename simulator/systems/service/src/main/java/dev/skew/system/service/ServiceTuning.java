package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.FaultCatalog;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Mitigation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How {@code skew tune} exercises services. */
interface ServiceTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofCatalog(this, "services"),
        PlannedSystem.of(
            "application",
            PlannedSystem.Subject.APPLICATION,
            List.of(ScrapeJob.BLACKBOX.label()),
            "/dev/skew/system/service/application-plan.yaml",
            FaultCatalog.read(ServiceTuning.class, "application-faults.yaml")));
  }

  @Override
  default List<CatalogEvent> routines() {
    return ServiceRoutines.all();
  }

  /**
   * The plan keeps its timeout for calls to services, and sizes the workers for its rate. Workers
   * that are processes share a pool with a connection for each, of which the idle ones are closed,
   * so that no rate exceeds the limit of the database.
   */
  @Override
  default Optional<String> withRuntime(String topology, String runtime, int rate) {
    ServiceRuntime defaults =
        ServiceRuntime.all().stream()
            .filter(each -> each.name().equals(runtime))
            .findFirst()
            .orElseThrow();
    boolean hasProcesses = defaults.pool().perWorker().orElse(false);
    int workers =
        Math.max(defaults.server().concurrency().orElse(1), (hasProcesses ? 2 : 30) * rate);
    String server = "    - name: web\n";
    return Optional.of(
        topology
            .replace(
                server,
                server + "      runtime: " + runtime + "\n      concurrency: " + workers + "\n")
            .replace(
                "timeout: 3s, pool: { size: 10, wait: 2s }",
                "timeout: none, pool: "
                    + (hasProcesses ? "{ size: " + workers + ", perWorker: false }" : "10")));
  }

  @Override
  default List<IncidentTarget> incidentTargets(FaultScope scope) {
    return ServiceScope.of(scope)
        .map(each -> new ServiceTargets(each, scope).all())
        .orElse(List.of());
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    return kindOf(script, step.node()) instanceof Kind.External
        ? step.at()
        : drain(script, step.at(), step.down(), step.node(), !step.isGraceful());
  }

  /** Only application servers are deployed; a cache, for one, would lose its entries. */
  @Override
  default void routineDeploy(RoutineScript script, List<Topology.Node> group) {
    if (!(kindOf(script, group.get(0)) instanceof Kind.Plain)) {
      return;
    }
    long at = 0;
    for (Topology.Node node :
        group.subList(0, Math.min(group.size(), RoutineScript.MAX_RESTARTS))) {
      at = drain(script, at, script.size(5, 20), node, false) + script.between(10, 30);
    }
  }

  private static Kind kindOf(RoutineScript script, Topology.Node node) {
    String service = ServicePlan.serviceOf(node.id().name());
    return script.scenario().machinery().services().application().kindOf(service);
  }

  /** Takes an instance out of the load balancers, then restarts it. */
  private static long drain(
      RoutineScript script, long at, long down, Topology.Node node, boolean reboots) {
    script.add(
        at,
        down + 10,
        chaos(new Mitigation.Cordon()).on(node.id()).lasting(Duration.ofSeconds(down + 10)));
    return script.restart(at + 5, down, node, reboots);
  }
}
