package dev.skew.system.service;

import static dev.skew.world.meter.Signal.POOL_ACTIVE;
import static dev.skew.world.meter.Signal.POOL_IDLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a pool that awaits its server learns that it is back. */
class ReconnectionIT {

  private static final String PGBOUNCER = "postgres: { pgbouncer: { enabled: true } }\n";

  @ParameterizedTest
  @ValueSource(strings = {"mysql", "postgres", "store*3"})
  void itMakesNoOperationOfItsOwn(String nodes) {
    try (ApplicationRun run = run(nodes, "")) {
      run.advanceTo(10).perform(kill(nodes)).advanceTo(13);
      List<Invocation> operations = observe(run);
      assertThat(connections(run)).isZero();

      run.advanceTo(19);
      assertThat(operations).isEmpty();

      assertThat(connections(run.advanceTo(50))).isEqualTo(10);
      assertThat(operations).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "mysql, chaos mysql metadata-lock --nodes mysql-0",
    "postgres, chaos postgres lock-queue"
  })
  void aTableLockDoesNotKeepItEmpty(String store, String lock) {
    try (ApplicationRun run = run(store, "")) {
      cutOffUntilSecond40(run, store).perform(lock);

      assertThat(connections(run.advanceTo(52))).isEqualTo(10);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "mysql, chaos node pause --nodes mysql-0",
    "postgres, chaos node pause --nodes postgres-0",
    "store*3, chaos node pause --nodes role:store",
    "mysql, chaos mysql connection-leak --rate 100/s --nodes mysql-0",
    "postgres, chaos postgres connection-leak --rate 100/s"
  })
  void aServerThatIsFrozenOrFullKeepsItEmpty(String nodes, String fault) {
    try (ApplicationRun run = run(nodes, "")) {
      cutOffUntilSecond40(run, nodes).perform(fault + " --duration 25s");

      assertThat(connections(run.advanceTo(55))).isZero();
      assertThat(connections(run.advanceTo(75))).isEqualTo(10);
    }
  }

  @Test
  void aWriteFreezeDoesNotAnswerForTheServer() {
    try (ApplicationRun run = run("mysql", "")) {
      run.advanceTo(10).perform("chaos node crash --kind kill --nodes mysql-0").advanceTo(12);

      assertThat(connections(run.perform("chaos writes freeze --of replicas").advanceTo(25)))
          .isZero();
    }
  }

  @Test
  void aReplicaDoesNotAnswerForThePrimary() {
    try (ApplicationRun run = run("mysql*2", "")) {
      run.advanceTo(10).perform("chaos node crash --kind kill --nodes mysql-1 --duration 5s");
      run.perform("chaos node crash --kind kill --nodes mysql-0");

      assertThat(connections(run.advanceTo(40))).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"chaos postgres lock-queue, 10", "chaos pgbouncer pause, 0"})
  void aNewPgBouncerNeedsAServerForTheFirstLogin(String command, int connections) {
    try (ApplicationRun run = run("postgres", PGBOUNCER)) {
      cutOffUntilSecond40(run, "postgres").perform(command);

      assertThat(connections(run.advanceTo(52))).isEqualTo(connections);
    }
  }

  @Test
  void laterLoginsDoNotWaitForAServerOfPgBouncer() {
    try (ApplicationRun run = run("postgres", PGBOUNCER)) {
      run.advanceTo(10).perform("chaos pgbouncer set --name query_wait_timeout --value 5");
      List<Invocation> operations = observe(run.perform("chaos pgbouncer pause").advanceTo(17));

      // The queries that timed out have closed their connections at 16 s.
      assertThat(connections(run.advanceTo(30))).isEqualTo(10);
      assertThat(operations.size()).isGreaterThan(10);
    }
  }

  /** The server restarts and is ready at 35 s, while the service is frozen with an empty pool. */
  private static ApplicationRun cutOffUntilSecond40(ApplicationRun run, String nodes) {
    run.advanceTo(10).perform(kill(nodes)).advanceTo(13);
    return run.perform("chaos node pause --nodes web-0 --duration 27s").advanceTo(35);
  }

  private static String kill(String nodes) {
    return "chaos node crash --kind kill --duration 10s --nodes role:" + roleOf(nodes);
  }

  private static String roleOf(String nodes) {
    return nodes.split("\\*", -1)[0];
  }

  private static double connections(ApplicationRun run) {
    return run.value("web", POOL_ACTIVE) + run.value("web", POOL_IDLE);
  }

  private static List<Invocation> observe(ApplicationRun run) {
    List<Invocation> operations = new ArrayList<>();
    run.cluster()
        .history(StoreUse.in(run.cluster().scenario()).get(0).target().name())
        .observe(
            new HistoryObserver() {
              @Override
              public void onInvoked(Invocation invocation) {
                operations.add(invocation);
              }
            });
    return operations;
  }

  private static ApplicationRun run(String nodes, String sections) {
    return new ApplicationRun(
        "web " + nodes,
        """
        defaultEdge: { retry: { attempts: 0 } }
        graph: [{ name: web, endpoints: [{ name: POST /, calls: [%1$s] }] }]
        edges: [{ from: web, to: %1$s, timeout: none, pool: { wait: 1s, awaitsServer: true } }]
        """
            .formatted(roleOf(nodes)),
        "start: 5s, open: { rate: 5/s }",
        sections);
  }
}
