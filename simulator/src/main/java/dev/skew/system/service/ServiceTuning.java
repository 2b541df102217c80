package dev.skew.system.service;

import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.ServiceFault.Fail;
import dev.skew.world.fault.ServiceFault.Slow;
import java.time.Duration;
import java.util.List;

/** How {@code skew tune} exercises services. */
interface ServiceTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "services",
            sustained(
                "service-replica-down",
                "one of two replicas of a service is down",
                chaos(Crash.class).on("svc-order-0")),
            sustained(
                "service-errors",
                "a backend fails 20% of its requests",
                chaos(Fail.class).with("service", "database").with("share", "20%")),
            sustained(
                "service-outage",
                "a backend fails all requests",
                chaos(Fail.class).with("service", "database")),
            sustained(
                "service-slow",
                "a backend takes 1.5s instead of 25ms",
                chaos(new Slow("database", 60))),
            sustained(
                "service-timeouts",
                "a backend takes 5s, and its callers time out",
                chaos(new Slow("database", 200))),
            sustained(
                "service-partition",
                "one backend replica is unreachable",
                chaos(Partition.class).on("database-0"))),
        ApplicationPlan.create());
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
