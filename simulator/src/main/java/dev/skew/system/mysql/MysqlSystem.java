package dev.skew.system.mysql;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.TableAgent;
import dev.skew.rehearse.scenario.ReplicationSettings;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.scenario.WorkloadTarget.Feature;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.replica.ReplicaEvent;
import java.util.List;
import java.util.Optional;

/** A MySQL primary with asynchronous replicas. */
public final class MysqlSystem implements SimulatedSystem, MysqlTuning {

  static final String ROLE = "mysql";

  @Override
  public String name() {
    return ROLE;
  }

  @Override
  public int order() {
    return 30;
  }

  @Override
  public int metricsPort() {
    return 9104;
  }

  @Override
  public String jobPattern() {
    return "mysql|maria|percona";
  }

  @Override
  public Optional<Section<?>> section() {
    return Optional.of(
        new Section<>(
            "replication",
            ReplicationTable.REPLICATION,
            ReplicationSettings.DEFAULT,
            "MySQL replication settings."));
  }

  @Override
  public Optional<WorkloadTarget> target() {
    return Optional.of(
        new WorkloadTarget(
            "replicas",
            ROLE,
            "MySQL",
            Workload.Target.REPLICAS.reads(),
            Feature.LEADER_ROUTE,
            Feature.DELETE,
            Feature.READ_REPLICAS));
  }

  @Override
  public List<FaultType<?>> faults() {
    return MysqlFaults.ALL;
  }

  @Override
  public Deployment deploy(Cluster cluster) {
    return new MysqlDeployment(this, cluster);
  }

  @Override
  public Optional<LogLine> logLine(TraceEvent event) {
    return event instanceof ReplicaEvent own ? ReplicaLines.of(own) : Optional.empty();
  }

  @Override
  public List<String> flagMetrics() {
    return List.of("mysql_up");
  }

  @Override
  public TableAgent tableAgent(SiteTables site) {
    return new ReplicationAgent(site.machines());
  }

  @Override
  public Optional<String> statusQuery(String statement) {
    return ReplicationAgent.queryFor(statement);
  }

  @Override
  public boolean isLandmark(TraceEvent event) {
    return event instanceof ReplicaEvent.Promoted;
  }

  @Override
  public List<ToolSpec> tools() {
    return List.of(
        new ToolSpec(
            "mysql",
            "run SQL and control replication threads",
            """
        mysql -e 'SHOW SLAVE STATUS\\G'
        ssh NODE "mysql -e 'START REPLICA'"     START|STOP REPLICA|SLAVE [SQL_THREAD|IO_THREAD]
        """,
            ROLE,
            shell -> new MysqlClient(shell.hosts(), shell.queries())));
  }

  @Override
  public String unit() {
    return "mysqld";
  }
}
