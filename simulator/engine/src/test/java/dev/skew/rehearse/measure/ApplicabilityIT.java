package dev.skew.rehearse.measure;

import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.read;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.run.ExpectationWarnings;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicabilityIT {

  private static final String STORE_AND_ONE_SERVER =
      """
      name: two-stores
      duration: 10s
      topology: { nodes: [{ role: store, count: 3 }, { role: mysql }] }
      store: { keyspaces: [{ name: rows, versioning: hlc }] }
      workloads:
        - { name: carts, target: store, start: 2s, open: { rate: 5/s }, mix: { one: 1 } }
        - { name: lists, target: store, start: 2s, open: { rate: 5/s }, mix: { write: 1 } }
        - { name: orders, target: replicas, start: 2s, open: { rate: 5/s }, mix: { write: 1 } }
      expect:
      """;

  private static final String FAILING_POST =
      """
      name: failed-requests
      duration: 30s
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web, endpoints: [{ name: POST /orders }] }] }
      workloads: [{ name: users, target: services, start: 3s, open: { rate: 5/s } }]
      timeline:
        - { at: 1s, fault: chaos service fail --service web }
      expect:
      """;

  private static final String NONE = "comparator: equal, value: 0";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          measure: elections                        | no system in this scenario has the measure
          measure: leaders, workload: carts         | needs a data store with a leader
          measure: replicas-broken, workload: orders | needs a data store with replicas
          measure: conflicts, workload: orders      | no system behind workload orders has
          measure: conflicts, workload: carts       | because lists uses the same system
          measure: backward-reads, workload: carts  | because lists uses the same system
          measure: nodes-up, workload: carts        | covers the whole cluster; remove workload
          measure: vector-clock-gaps                | no keyspace has vector clocks
          invariant: log-matching                   | is checked for log-matching
          invariant: phantom-writes, start: 5s      | remove start and end
          """)
  void anExpectationThatDoesNotApplyIsUndecidedAndWarnedOf(String fields, String reason) {
    String condition = fields.startsWith("measure") ? ", " + NONE : "";
    String scenario = STORE_AND_ONE_SERVER + "  - { %s%s }\n".formatted(fields, condition);

    Report report = simulate(scenario);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(report.expectations().get(0).result().describe()).contains(reason);
    assertThat(warnings(scenario))
        .containsExactly(
            "test.yaml:10:5: expect[0]: " + report.expectations().get(0).result().describe());
  }

  @Test
  void soundExpectationsGetNoWarning() {
    String scenario =
        STORE_AND_ONE_SERVER
            + """
              - { measure: backward-reads, workload: orders, start: 5s, %s }
              - { measure: replica-lag-max, workload: carts, comparator: at-most, value: 1s }
              - { invariant: phantom-writes, workload: carts }
            """
                .formatted(NONE);

    assertThat(warnings(scenario)).isEmpty();
    assertThat(simulate(scenario).verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void noMeasureOfAnAbsentSystemOrWorkloadIsZero() {
    String expectations =
        MeasureType.all().stream()
            .map(
                each ->
                    "  - { measure: %s, comparator: at-most, value: %s }\n"
                        .formatted(each.label(), each.unit().example()))
            .collect(Collectors.joining());

    Report report =
        simulate(
            "name: bare\nduration: 3s\ntopology: { nodes: [{ role: kubernetes }] }\nexpect:\n"
                + expectations);

    assertThat(report.expectations())
        .filteredOn(each -> !each.inconclusive() && !each.untested())
        .extracting(each -> each.what().split(" ", -1)[0])
        .containsExactlyInAnyOrder("recovery-time", "retransmissions", "clock-skew", "nodes-up");
  }

  @Test
  void aWindowWithoutOperationsProvesNothing() {
    Report report =
        simulate(
            STORE_AND_ONE_SERVER + "  - { measure: operations-failed, end: 1s, " + NONE + " }");

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(report.expectations().get(0).result().describe())
        .startsWith("no operation completed");
  }

  @Test
  void aFrozenModelIsWarnedOfButKeepsItsVerdict() {
    String scenario =
        STORE_AND_ONE_SERVER
            + """
              - { measure: elections, %1$s }
              - { measure: backward-reads, start: 5s, %1$s }
              - { measure: leader-changes, %1$s }
            model: 6
            """
                .formatted(NONE);

    assertThat(simulate(scenario).verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(warnings(scenario))
        .satisfiesExactly(
            first -> assertThat(first).contains("no system in this scenario"),
            second -> assertThat(second).contains("in model 6, backward-reads ignores start"),
            third -> assertThat(third).contains("in model 6, leader-changes ignores mysql"));
  }

  @Test
  void aWarningPointsAtTheExpectationOfAStep() {
    String scenario =
        """
        name: story
        duration: 10s
        topology: { nodes: [{ role: mysql }] }
        timeline:
          - at: 2s
            fault: chaos node crash --nodes mysql-0
            expect: { measure: elections, comparator: equal, value: 0 }
        """;

    assertThat(warnings(scenario)).singleElement().asString().contains(":7:13: timeline[0].expect");
    assertThat(simulate(scenario).expectations()).anyMatch(ExpectationResult::inconclusive);
  }

  @Test
  void anErrorStatusIsAFailedOperation() {
    String scenario = FAILING_POST + "  - { measure: operations-failed, " + NONE + " }\n";

    Report report = simulate(scenario);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.FAILED);
    assertThat(measured(report, "operations-failed")).isGreaterThan(100);
    assertThat(measured(report, "operations-unknown")).isZero();
    assertThat(report.traceHash()).isEqualTo(simulate("model: 6\n" + scenario).traceHash());
  }

  @Test
  void aRequestThatTimesOutRemainsUnknown() {
    Report report =
        simulate(
            FAILING_POST.replace("service fail --service web", "node pause --role service")
                + "  - { measure: operations-unknown, comparator: at-least, value: 1 }\n");

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void aFailingPostIsNoRead() {
    Report report =
        simulate(
            FAILING_POST + "  - { measure: read-availability, comparator: equal, value: 0% }\n");

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(report.expectations().get(0).result().describe()).contains("use request-success");
    assertThat(report.measures()).doesNotContainKey("read-availability");
  }

  private static List<String> warnings(String scenario) {
    return ExpectationWarnings.of("test.yaml", scenario, read(scenario)).stream()
        .map(Object::toString)
        .toList();
  }
}
