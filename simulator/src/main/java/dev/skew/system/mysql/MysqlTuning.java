package dev.skew.system.mysql;

import static dev.skew.rehearse.tune.PlannedFault.sustained;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against MySQL. */
interface MysqlTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "mysql",
            sustained(
                "mysql-primary-down",
                "mysqld is down on the primary",
                "chaos node crash --kind kill --nodes mysql-0"),
            sustained(
                "mysql-replica-down",
                "mysqld is down on one replica",
                "chaos node crash --kind kill --nodes mysql-1"),
            sustained(
                "mysql-host-down",
                "a replica's host is down, and its exporter with it",
                "chaos node crash --nodes mysql-1"),
            sustained(
                "mysql-sql-stopped",
                "the SQL thread of one replica stops",
                "chaos replication stop --thread sql --nodes mysql-1"),
            sustained(
                "mysql-partition",
                "one replica cannot reach the primary",
                "chaos network partition --nodes mysql-1"),
            sustained(
                "mysql-replica-lag",
                "one replica falls behind because fsync takes 5s",
                "chaos node disk --fault slow --latency 5s --nodes mysql-1"),
            sustained(
                "mysql-frozen",
                "mysqld is frozen on one replica",
                "chaos node pause --nodes mysql-1"),
            sustained(
                "mysql-primary-frozen",
                "mysqld is frozen on the primary",
                "chaos node pause --nodes mysql-0"),
            sustained(
                "mysql-connection-leak",
                "a client leaks connections until the primary has none left",
                "chaos mysql connection-leak --rate 1/s --nodes mysql-0"),
            sustained(
                "mysql-long-transaction",
                "an idle transaction locks half of the rows on the primary",
                "chaos mysql long-transaction --rows 50% --nodes mysql-0")));
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    long at = step.at();
    if (step.node().equals(step.group().get(0))) {
      // The replicas must have caught up before the primary can be switched over.
      at = script.add(at + 30, 15, "chaos replication promote --node " + step.group().get(1).id());
    }
    // A reboot would lose unsynced writes.
    return script.restart(at, step.down(), step.node(), false);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    script.add(
        0, 15, "chaos replication promote --node " + script.anyOf(group.subList(1, group.size())));
  }
}
