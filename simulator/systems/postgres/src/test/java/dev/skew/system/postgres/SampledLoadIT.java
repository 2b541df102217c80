package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.server.DatabaseHost;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sampled traffic loads PostgreSQL as the full traffic does. */
class SampledLoadIT {

  private static final String FULL = "rate: 40/s";
  private static final String SAMPLED = "rate: 40/s, sample: 5/s";

  /** Keeps to the sample near a limit, as traffic does that is too heavy to simulate in full. */
  private static final String ONLY_SAMPLE = ", fullUpTo: 1/s";

  private static final String POOL = ", pool: { size: 8, wait: 1s }";
  private static final String LOCK = "postgres idle-transaction --rows 100%";
  private static final String LEAK =
      "service release --service api --version v2.0.0 --leak-connections 3%";
  private static final String SURGE = "workload --factor 4";
  private static final int SECONDS = 60;

  @ParameterizedTest
  @CsvSource({
    LOCK + ",0,8",
    LEAK + ",0,40",
    SURGE + ",0,8",
    LOCK + ",10,8",
    LEAK + ",10,40",
    SURGE + ",10,8"
  })
  void aSampleAgreesWithTheFullTraffic(String fault, int servers, int size) {
    String pool = ", pool: { size: " + size + ", wait: 1s }";
    compare(fault, servers, pool, SAMPLED, SAMPLED + ONLY_SAMPLE);
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({
    "postgres migration,0",
    "postgres migration,20",
    "postgres bad-plan --takes 1500ms,0",
    "postgres bad-plan --takes 1500ms,20",
    "postgres bad-plan --takes 100ms,0"
  })
  void andUnderOtherFaults(String fault, int servers) {
    compare(fault, servers, POOL, SAMPLED, SAMPLED + ONLY_SAMPLE);
  }

  /** The sample alone cannot show these, as docs/systems/services.md says. */
  @ParameterizedTest
  @CsvSource({"3", "20"})
  void andWithSlowStatementsBehindPgBouncer(int servers) {
    compare("postgres bad-plan --takes 100ms", servers, POOL, SAMPLED);
  }

  @Test
  void andWithoutAFixedPool() {
    compare(LOCK, 0, "", SAMPLED, SAMPLED + ONLY_SAMPLE);
  }

  @Test
  void aClientNeverExceedsItsLimit() {
    try (LiveRun run =
        start(Store.scenario("rate: 400/s, sample: 20/s" + ONLY_SAMPLE, "", POOL), LOCK)) {
      for (int second = 11; second < 30; second++) {
        run.advanceTo(second);
        assertThat(
                sessions(run).stream()
                    .collect(Collectors.groupingBy(Backend::client, Collectors.counting()))
                    .values())
            .containsExactly(8L, 8L);
      }
    }
  }

  @Test
  void theSessionsOfASampleCountTowardsMaxConnectionsAndEndWithIt() {
    String limited = "parameters: { max_connections: 30 }";
    try (LiveRun run =
        start(Store.scenario(SAMPLED + ONLY_SAMPLE, limited, ""), "postgres migration")) {
      run.advanceTo(20);
      Postgres server = host(run).postgres().orElseThrow();
      assertThat(server.backends().all()).hasSize(27);
      assertThat(server.locks().onTable())
          .filteredOn(lock -> !lock.isGranted())
          .hasSizeGreaterThan(20);

      run.perform("chaos clear");
      run.advanceTo(21);
      assertThat(sessions(run))
          .filteredOn(each -> each.state() == Backend.State.ACTIVE)
          .hasSizeLessThan(2);
    }
  }

  @Test
  void aSlowCommitHoldsTheSessionsOfItsSample() {
    String waiting = "parameters: { synchronous_standby_names: '*' }";
    try (LiveRun run =
        start(
            Store.scenario("rate: 40/s, sample: 2/s" + ONLY_SAMPLE, waiting, POOL),
            "network partition --nodes postgres-1 --peers postgres-0")) {
      run.advanceTo(20);
      assertThat(sessions(run))
          .filteredOn(each -> each.waitsFor() == Backend.Wait.STANDBY)
          .hasSizeGreaterThanOrEqualTo(8)
          .extracting(Backend::xid)
          .doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @CsvSource({"1,0,1", "2,0,1", "3,6,1", "4,6,1", "5,20,1", "1,0,200", "3,6,200"})
  void noSessionStaysBusyAfterRandomFaults(int seed, int servers, int fullUpTo) {
    List<String> faults =
        List.of(
            LOCK,
            "postgres migration",
            "postgres bad-plan --takes 700ms",
            "postgres kill-postmaster",
            "node crash --nodes postgres-0 --duration 3s",
            "node crash --nodes 1 --role kubernetes --duration 5s",
            "service configure --service api --set A=b --wrong credential --dependency postgres",
            "clear");
    Random random = new Random(seed);
    try (LiveRun run =
        start(
            Store.scenario(
                "rate: 200/s, sample: 10/s, fullUpTo: " + fullUpTo + "/s", pooler(servers), POOL),
            LOCK)) {
      for (int second = 14; second < 130; second += 4) {
        run.advanceTo(second);
        List<Backend> sessions = sessions(run);
        if (!sessions.isEmpty()) {
          String action = random.nextBoolean() ? "cancel" : "terminate";
          run.perform(
              "chaos postgres %s --nodes postgres-0 --pids %d"
                  .formatted(action, sessions.get(random.nextInt(sessions.size())).pid()));
        }
        run.perform("chaos " + faults.get(random.nextInt(faults.size())));
      }
      run.perform("chaos clear");
      run.advanceTo(200);
      run.perform("chaos workload --factor 0");
      run.advanceTo(215);

      assertThat(sessions(run))
          .hasSizeBetween(1, servers == 0 ? 16 : servers)
          .allMatch(each -> each.state() == Backend.State.IDLE);
      host(run)
          .pgbouncer()
          .ifPresent(
              pooler -> {
                assertThat(pooler.activeClients()).isEqualTo(16);
                assertThat(pooler.activeServers()).isEmpty();
              });
    }
  }

  private static String pooler(int servers) {
    return servers == 0 ? "" : "pgbouncer: { enabled: true, poolSize: " + servers + " }";
  }

  private static void compare(String fault, int servers, String pool, String... loads) {
    Map<String, Double> full = measure(Store.scenario(FULL, pooler(servers), pool), fault);
    for (String load : loads) {
      Map<String, Double> sampled = measure(Store.scenario(load, pooler(servers), pool), fault);
      full.forEach(
          (name, value) ->
              assertThat(sampled.get(name))
                  .as("%s with %s", name, load)
                  .isCloseTo(value, within(Math.max(chanceIn(name), 0.2 * value))));
    }
  }

  /**
   * How much a small quantity differs between two runs by chance. One coincidence of requests opens
   * a session for good, but changes only one reading of the other quantities.
   */
  private static double chanceIn(String quantity) {
    return quantity.equals("sessions") ? 1 : 0.1;
  }

  /** Means over a minute of the fault. */
  private static Map<String, Double> measure(String scenario, String fault) {
    try (LiveRun run = start(scenario, fault)) {
      run.advanceTo(20);
      Postgres server = host(run).postgres().orElseThrow();
      Map<String, Double> means = new TreeMap<>();
      counters(host(run)).forEach((name, value) -> add(means, name, -value));
      for (int second = 1; second <= SECONDS; second++) {
        run.advanceTo(20 + second);
        List<Backend> sessions = sessions(run);
        add(means, "sessions", sessions.size());
        add(
            means,
            "blocked",
            sessions.stream().filter(each -> !server.locks().blockers(each).isEmpty()).count());
        add(means, "runnable", server.scans().runnable());
        host(run).pgbouncer().ifPresent(pooler -> addPooler(means, pooler));
      }
      counters(host(run)).forEach((name, value) -> add(means, name, value));
      return means;
    }
  }

  private static void addPooler(Map<String, Double> means, PgBouncer pooler) {
    add(means, "cl_active", pooler.activeClients());
    add(means, "cl_waiting", pooler.waiting().size());
    add(means, "sv_active", pooler.activeServers().size());
  }

  private static Map<String, Long> counters(DatabaseHost host) {
    Postgres server = host.postgres().orElseThrow();
    return Map.of(
        "commits", server.statistics().get(Stat.XACT_COMMIT),
        "rollbacks", server.statistics().get(Stat.XACT_ROLLBACK),
        "rows",
            server.statistics().get(Stat.TUP_INSERTED) + server.statistics().get(Stat.TUP_UPDATED),
        "lookups", server.statistics().get(Stat.IDX_SCAN),
        "xids", server.nextXid(),
        "WAL KiB", server.data().wal().endLsn() >> 10,
        "pooled", host.pgbouncer().map(each -> each.totals().transactions()).orElse(0L));
  }

  private static void add(Map<String, Double> means, String name, Number value) {
    means.merge(name, value.doubleValue() / SECONDS, Double::sum);
  }

  private static LiveRun start(String scenario, String fault) {
    LiveRun run = new LiveRun(scenario);
    run.advanceTo(10);
    run.perform("chaos " + fault);
    return run;
  }

  private static DatabaseHost host(LiveRun run) {
    PostgresDeployment database = run.cluster().find(PostgresDeployment.class).orElseThrow();
    return database.servers().host(database.members().get(0)).orElseThrow();
  }

  private static List<Backend> sessions(LiveRun run) {
    PostgresDeployment database = run.cluster().find(PostgresDeployment.class).orElseThrow();
    return database.servers().postgres(database.members().get(0)).stream()
        .flatMap(server -> server.backends().all().stream())
        .filter(each -> each.role() == Role.APP)
        .toList();
  }
}
