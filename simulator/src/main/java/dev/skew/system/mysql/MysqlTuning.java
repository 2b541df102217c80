package dev.skew.system.mysql;

import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.NodeFault.CrashKind.KILL;
import static dev.skew.world.fault.NodeFault.DiskTrouble.SLOW;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.mysql.fault.ServerFault.ConnectionLeak;
import dev.skew.system.mysql.fault.ServerFault.LongTransaction;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeFault.Disk;
import dev.skew.world.fault.NodeFault.Pause;
import dev.skew.world.fault.ReplicationFault.Promote;
import dev.skew.world.fault.ReplicationFault.Stop;
import dev.skew.world.fault.ReplicationFault.Threads;
import java.time.Duration;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against MySQL. */
interface MysqlTuning extends TuningSupport {

  @Override
  default String loadMetrics() {
    return "mysql_global_status_(?!uptime|threads_connected|max_used_connections).*"
        + "|mysql_binlog_.*|mysql_slave_status_.*_log_(pos|space)";
  }

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "mysql",
            sustained(
                "mysql-primary-down",
                "mysqld is down on the primary",
                chaos(new Crash(KILL)).on("mysql-0")),
            sustained(
                "mysql-replica-down",
                "mysqld is down on one replica",
                chaos(new Crash(KILL)).on("mysql-1")),
            sustained(
                "mysql-host-down",
                "a replica's host is down, and its exporter with it",
                chaos(Crash.class).on("mysql-1")),
            sustained(
                "mysql-sql-stopped",
                "the SQL thread of one replica stops",
                chaos(new Stop(Threads.SQL)).on("mysql-1")),
            sustained(
                "mysql-partition",
                "one replica cannot reach the primary",
                chaos(Partition.class).on("mysql-1")),
            sustained(
                "mysql-replica-lag",
                "one replica falls behind because fsync takes 5s",
                chaos(new Disk(SLOW, Duration.ofSeconds(5))).on("mysql-1")),
            sustained(
                "mysql-frozen",
                "mysqld is frozen on one replica",
                chaos(new Pause()).on("mysql-1")),
            sustained(
                "mysql-primary-frozen",
                "mysqld is frozen on the primary",
                chaos(new Pause()).on("mysql-0")),
            sustained(
                "mysql-connection-leak",
                "a client leaks connections until the primary has none left",
                chaos(ConnectionLeak.class).with("rate", "1/s").on("mysql-0")),
            sustained(
                "mysql-long-transaction",
                "an idle transaction locks half of the rows on the primary",
                chaos(LongTransaction.class).with("rows", "50%").on("mysql-0"))));
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    long at = step.at();
    if (step.node().equals(step.group().get(0))) {
      // The replicas must have caught up before the primary can be switched over.
      at = script.add(at + 30, 15, chaos(new Promote(false)).on(step.group().get(1).id()));
    }
    // A reboot would lose unsynced writes.
    return script.restart(at, step.down(), step.node(), false);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    script.add(0, 15, chaos(new Promote(false)).on(script.anyOf(group.subList(1, group.size()))));
  }
}
