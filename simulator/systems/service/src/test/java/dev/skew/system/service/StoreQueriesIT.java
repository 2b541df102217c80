package dev.skew.system.service;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services on top of the data stores, which no workload targets. */
class StoreQueriesIT {

  private static String shop(String store, String edge, String mix) {
    return """
        name: shop
        duration: 40s
        topology:
          nodes:
            - { role: service, service: web, count: 2 }
            - { role: %1$s, count: 3 }
            - { role: client }
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: %1$s, timeout: 1s, %2$s }]
        workloads:
          - { name: users, target: services, open: { rate: 20/s }, mix: { %3$s }, keys: { count: 20 }, start: 5s, stop: 35s }
        """
        .formatted(store, edge, mix);
  }

  private static String shop(String store) {
    return shop(store, "pool: 10", "read: 1, write: 1");
  }

  private static void assertMet(Report report) {
    assertThat(report.violations()).isEmpty();
    assertThat(report.expectations()).isNotEmpty().noneMatch(Report.ExpectationResult::failsTheRun);
  }

  @Test
  void aFrozenPrimaryReachesTheUsers() {
    assertMet(simulate(BundledText.read(getClass(), "/application-cases/primary-frozen.yaml")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mysql", "etcd", "store"})
  void checkersSeeTheQueriesButMeasuresCountOnlyUsersRequests(String store) {
    Report report =
        simulate(shop(store) + "expect: [{ invariant: acknowledged-writes, workload: users }]\n");

    assertMet(report);
    assertThat(report.expectations().get(0).toString()).containsPattern("\\([23]\\d\\d checked\\)");
    assertThat(measured(report, "request-success")).isEqualTo(1);
    assertThat(measured(report, "operations")).isBetween(520.0, 680.0);
  }

  /** Before its first commit, a new leader of 3.4 drops reads, which 3.5 only postpones. */
  @ParameterizedTest
  @CsvSource({"etcd-3.4, at-most", "etcd-3.5, more-than"})
  void requestsRecoverAfterALeaderFailoverOfEtcd(String release, String comparator) {
    String expect =
        """
        consensus: { release: %s }
        expect:
          - { measure: request-success, comparator: %s, value: 99%%, start: 15s, end: 25s }
          - { measure: request-success, comparator: at-least, value: 100%%, start: 28s }
          - { invariant: linearizability }
        """
            .formatted(release, comparator);

    assertMet(simulate(shop("etcd") + expect, at(15, "chaos node crash --nodes leader")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mysql", "etcd", "store"})
  void faultsOfAServiceCauseNoViolation(String store) {
    String expect =
        "expect: [{ measure: request-success, comparator: at-least, value: 100%, start: 32s }]\n";

    assertMet(
        simulate(
            shop(store) + expect,
            at(8, "chaos network delay --latency 100ms --nodes web-0 --duration 8s"),
            at(10, "chaos node pause --nodes web-0 --duration 2s"),
            at(14, "chaos node restart --down 1s --nodes web-0"),
            at(20, "chaos network partition --nodes web-1 --duration 3s")));
  }

  @Test
  void aForcedFailoverLosesTheWritesOfAService() {
    Report report =
        simulate(
            shop("mysql", "pool: 10", "write: 1")
                + "expect: [{ invariant: acknowledged-writes, workload: users }]\n",
            at(30, "chaos replication stop --nodes mysql-1,mysql-2 --thread io"),
            at(36, "chaos node crash --nodes mysql-0"),
            at(37, "chaos replication promote --node mysql-1 --force"));

    assertThat(measured(report, "request-success")).isEqualTo(1);
    assertThat(report.violations())
        .anyMatch(
            each -> each.toString().matches("(?s).*were lost.* web-\\d wrote app/\\d+ -> lost.*"));
    assertThat(report.expectations().get(0).failsTheRun()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"mysql, 5000", "store, 1000"})
  void allKeysAreUsedUnlessForgottenContextsWouldLeaveSiblings(String store, int keys) {
    assertThat(
            StoreQueries.keysIn(
                TestScenarios.read(shop(store).replace("count: 20", "count: 5000"))))
        .isEqualTo(keys);
  }

  @Test
  void writesLeaveNoMoreSiblingsThanThereAreWriters() {
    String keyspace = "store: { keyspaces: [{ name: carts, versioning: vector-clock }] }\n";
    try (LiveRun run = new LiveRun(shop("store", "pool: 10", "read: 1, write: 30") + keyspace)) {
      List<Integer> siblings = new ArrayList<>();
      run.cluster()
          .history("store")
          .observe(
              new HistoryObserver() {
                @Override
                public void onCompleted(Invocation invocation, Completion completion) {
                  siblings.add(completion.values().size());
                }
              });

      run.advanceTo(35);

      assertThat(Collections.max(siblings)).isBetween(1, 3);
    }
  }

  @ParameterizedTest
  @CsvSource({"key-17, app/17", "'', app/0", "v2-123456, app/456", "carts:x, app/0"})
  void keysAreBoundedAndApartFromThoseOfWorkloads(String requested, String key) {
    assertThat(StoreQueries.keyOf(requested, 1_000)).isEqualTo(key);
  }
}
