package dev.skew.system.postgres;

import dev.skew.kernel.Trace;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.PostgresEvent;
import dev.skew.system.postgres.engine.ProgramLog;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Three database hosts with a small workload, which a test advances and inspects. */
public final class PostgresRun implements AutoCloseable {

  private final LiveRun run;
  private final List<ProgramLog> logs = new ArrayList<>();
  private final List<PostgresEvent> events = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final List<String> results = new ArrayList<>();
  private int second;

  private PostgresRun(Model model, String section, String store, String hosts) {
    run =
        new LiveRun(
            """
            name: database
            model: %d
            duration: 1h
            topology: { nodes: [{ role: postgres, count: 3 }, %s { role: client }] }
            postgres: { %s }
            hosts: { %s }
            workloads:
              - { name: app, target: postgres, open: { rate: 5/s }, keys: { count: 20 }, mix: { one: 1, write: 2 },
                  requests: { timeout: 3s }, start: 1s }
            expect: [{ invariant: acknowledged-writes, verdict: open }]
            """
                .formatted(model.number(), store, section, hosts));
    Trace trace = run.cluster().trace();
    trace.on(ProgramLog.class, (at, log) -> logs.add(log));
    trace.on(PostgresEvent.class, (at, event) -> events.add(event));
    trace.on(FaultEvent.Answered.class, (at, event) -> answers.add(event.answer()));
    run.cluster()
        .observeCompletions(
            (call, result) ->
                results.add(
                    (call.operation().isWrite() ? "write " : "read ")
                        + (result.error().isEmpty() ? "ok" : result.error())));
  }

  /** With Patroni, after 25 healthy seconds. */
  public static PostgresRun withPatroni(String section) {
    return withPatroni(section, "");
  }

  public static PostgresRun withPatroni(String section, String hosts) {
    return withPatroni(Model.DEFAULT, section, hosts);
  }

  public static PostgresRun withPatroni(Model model, String section, String hosts) {
    return new PostgresRun(model, section, "{ role: etcd, count: 3 },", hosts).advance(25);
  }

  /** Without Patroni, after 5 healthy seconds. */
  public static PostgresRun plain(String section) {
    return new PostgresRun(Model.DEFAULT, section, "", "").advance(5);
  }

  public PostgresRun advance(int seconds) {
    second += seconds;
    run.advanceTo(second);
    return this;
  }

  /** Runs a {@code chaos} command, and then a second. */
  public PostgresRun chaos(String command) {
    run.perform("chaos " + command);
    return advance(1);
  }

  /** The distinct results of the requests that end in the next seconds. */
  public Set<String> resultsWithin(int seconds) {
    results.clear();
    advance(seconds);
    return new TreeSet<>(results);
  }

  public Cluster cluster() {
    return run.cluster();
  }

  public PostgresDeployment deployment() {
    return cluster().find(PostgresDeployment.class).orElseThrow();
  }

  public DatabaseHost host(int index) {
    return deployment().servers().host(deployment().members().get(index)).orElseThrow();
  }

  public Postgres server(int index) {
    return host(index).postgres().orElseThrow();
  }

  /** The indexes of the hosts that run a primary. */
  public List<Integer> primaries() {
    return deployment().servers().primaries().stream()
        .map(deployment().members()::indexOf)
        .toList();
  }

  public ClusterState keys() {
    return deployment().clusterState().orElseThrow();
  }

  public List<Backend> sessions(int index, Role role) {
    return server(index).backends().all().stream().filter(each -> each.role() == role).toList();
  }

  public List<String> log(int index) {
    NodeId node = deployment().members().get(index);
    return logs.stream().filter(each -> each.node().equals(node)).map(ProgramLog::message).toList();
  }

  public List<String> events() {
    return events.stream().map(PostgresEvent::text).toList();
  }

  public String lastAnswer() {
    return answers.get(answers.size() - 1);
  }

  public List<String> activeFaults() {
    return cluster().injections().stream()
        .map(each -> each.command().fault().getClass().getSimpleName())
        .toList();
  }

  /** What a drill would still have to repair. */
  public List<String> problems() {
    return deployment().recoveryCheck().problems(cluster().queue().nowNanos()).stream()
        .map(RecoveryProblem::text)
        .toList();
  }

  public long lostCommits() {
    return deployment().recoveryCheck().lostWrites();
  }

  @Override
  public void close() {
    run.close();
  }
}
