package dev.skew.system.mysql;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ReplicationSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.ReactionTimes;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.fault.ReplicationFault.Promote;
import java.time.Duration;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against MySQL. */
interface MysqlTuning extends TuningSupport, ReactionTimes {

  @Override
  default List<Duration> reactionTimes(Scenario scenario) {
    ReplicationSettings settings = scenario.machinery().replication();
    return List.of(
        settings.netTimeout(),
        settings.server().lockWaitTimeout(),
        settings.server().semiSyncTimeout());
  }

  @Override
  default String loadMetrics() {
    return "mysql_global_status_(?!uptime|threads_connected|max_used_connections).*"
        + "|mysql_binlog_.*|mysql_slave_status_.*_log_(pos|space)";
  }

  @Override
  default String unweightedMetrics() {
    return "mysql_binlog_.*|mysql_slave_status_.*_log_(pos|space)"
        + "|mysql_global_status_(.*buffer_pool_.*|.*_pending_fsyncs|.*_net_waits)";
  }

  @Override
  default List<String> exporterJobs() {
    return List.of(name());
  }

  @Override
  default List<PlannedSystem> plans() {
    return List.of(PlannedSystem.ofCatalog(this, "mysql"));
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    long at = step.at();
    if (step.node().equals(step.group().get(0))) {
      // The replicas must have caught up before the primary can be switched over.
      at = script.add(at + 30, 15, chaos(new Promote(false)).on(step.group().get(1).id()));
    }
    // A reboot would lose unsynced writes.
    return script.restart(at, step.down(), step.node(), /* reboots= */ false);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    script.add(0, 15, chaos(new Promote(false)).on(script.anyOf(group.subList(1, group.size()))));
  }
}
