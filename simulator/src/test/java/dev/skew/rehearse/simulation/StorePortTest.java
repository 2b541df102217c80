package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.cluster.WriteGate;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Submits operations directly to the port of a service that has no traffic. */
class StorePortTest {

  private static final String KEY = "app/lock";

  /** A run in which the service {@code web} may use a store. */
  private static final class Rig implements AutoCloseable {

    final LiveRun run;
    final Cluster cluster;
    final StorePort port;
    final List<Completion> results = new ArrayList<>();
    final List<Completion> history = new ArrayList<>();
    private int second = 5;

    Rig(String store) {
      run =
          new LiveRun(
              """
          name: port
          duration: 5m
          topology:
            nodes:
              - { role: service, service: web }
              - { role: %1$s, count: 3 }
          services:
            graph: [{ name: web }]
            edges: [{ from: web, to: %1$s }]
          """
                  .formatted(store));
      cluster = run.cluster();
      run.advanceTo(second);
      port =
          ((StorePorts) cluster.software(cluster.withRole("service").get(0)).library()).to(store);
      cluster
          .history(StoreUse.in(cluster.scenario()).get(0).target().name())
          .observe(
              new HistoryObserver() {
                @Override
                public void onCompleted(Invocation invocation, Completion completion) {
                  history.add(completion);
                }
              });
    }

    void submit(Operation operation) {
      port.submit(operation, false, 2 * SimTime.SECOND, results::add);
    }

    void write() {
      submit(new Operation.Put(KEY, port.uniqueValue()));
    }

    void advance(int seconds) {
      second += seconds;
      run.advanceTo(second);
    }

    void perform(String command) {
      run.perform(command);
      advance(1);
    }

    Completion last() {
      return results.get(results.size() - 1);
    }

    /** The connections of the service to the primary. */
    long connections() {
      MysqlServer primary =
          (MysqlServer) Objects.requireNonNull(cluster.process(cluster.withRole("mysql").get(0)));
      return primary.node().view(cluster.queue().nowNanos()).threads().stream()
          .filter(each -> each.host().startsWith("web-0"))
          .count();
    }

    @Override
    public void close() {
      run.close();
    }
  }

  @Test
  void onlyOneOfTwoConditionalWritesSucceeds() {
    try (Rig rig = new Rig("etcd")) {
      rig.submit(new Operation.CompareAndSet(KEY, null, rig.port.uniqueValue()));
      rig.submit(new Operation.CompareAndSet(KEY, null, rig.port.uniqueValue()));
      rig.advance(1);

      assertThat(rig.results)
          .extracting(Completion::outcome)
          .containsExactlyInAnyOrder(Outcome.OK, Outcome.FAILED);
      assertThat(rig.history).isEqualTo(rig.results);
    }
  }

  @Test
  void aPausedProcessGetsItsResultsAndTimeoutsWhenItResumes() {
    try (Rig rig = new Rig("mysql")) {
      rig.perform("chaos node pause --nodes mysql-0");
      rig.write();
      rig.perform("chaos node pause --nodes web-0 --duration 10s");
      rig.advance(8);
      assertThat(rig.history).isEmpty();

      rig.advance(2);

      assertThat(rig.results).extracting(Completion::error).containsExactly(Completion.TIMED_OUT);
    }
  }

  @Test
  void anOperationInFlightIsUnknownWhenTheProcessDies() {
    try (Rig rig = new Rig("mysql")) {
      rig.perform("chaos node pause --nodes mysql-0");
      rig.write();
      rig.perform("chaos node crash --nodes web-0");
      rig.advance(5);

      assertThat(rig.history).extracting(Completion::outcome).containsExactly(Outcome.UNKNOWN);
      assertThat(rig.results).isEmpty();
    }
  }

  @Test
  void aRefusedConnectionFailsAtOnce() {
    try (Rig rig = new Rig("store")) {
      rig.perform("chaos node restart --down 1m --nodes store-0");
      rig.write();
      rig.advance(1);

      assertThat(rig.last().outcome()).isEqualTo(Outcome.FAILED);
      assertThat(rig.port.isConnectionFailure(rig.last())).isTrue();
    }
  }

  @Test
  void aWriteFreezeRejectsWrites() {
    try (Rig rig = new Rig("mysql")) {
      rig.perform("chaos writes freeze --of replicas");
      rig.write();
      rig.advance(1);

      assertThat(rig.last().error()).isEqualTo(WriteGate.FROZEN);
    }
  }

  @Test
  void anOperatorCannotWriteTheKeysOfAPort() {
    try (Rig rig = new Rig("etcd")) {
      rig.perform("chaos etcd put --key app/lock --value x");
      rig.submit(new Operation.Get(KEY, rig.port.defaultConsistency().orElseThrow()));
      rig.advance(1);

      assertThat(rig.last().outcome()).isEqualTo(Outcome.OK);
      assertThat(rig.last().values()).isEmpty();
    }
  }

  @Test
  void aPoolKeepsItsConnectionsOnAFullServerUntilItsProcessRestarts() {
    try (Rig rig = new Rig("mysql")) {
      rig.port.setPoolSize(25);
      rig.write();
      rig.advance(1);
      assertThat(rig.connections()).isEqualTo(25);

      rig.perform("chaos mysql connection-leak --rate 100/s --nodes mysql-0");
      rig.advance(2);
      rig.write();
      rig.advance(1);
      assertThat(rig.last().outcome()).isEqualTo(Outcome.OK);

      rig.perform("chaos node restart --down 2s --nodes web-0");
      assertThat(rig.connections()).isZero();

      rig.advance(10);
      rig.write();
      rig.advance(1);
      assertThat(rig.last().error()).contains("Too many connections");
      assertThat(rig.port.isConnectionFailure(rig.last())).isTrue();
    }
  }
}
