package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each system tells a command that can never work from one that came at the wrong time. */
class InvalidCommandsIT {

  private static final String WORKLOAD_WRITE = "etcd put --key key-0 --value a";

  private static final Map<String, String> SYSTEMS =
      Map.of(
          "etcd",
          "topology: {nodes: [{role: etcd, count: 3}]}",
          "store",
          "topology: {nodes: [{role: store, count: 3}]}",
          "postgres",
          "topology: {nodes: [{role: etcd, count: 1}, {role: postgres, count: 1}]}",
          "plain",
          "topology: {nodes: [{role: postgres, count: 1}, {role: client}]}",
          "mysql",
          "topology: {nodes: [{role: mysql, count: 2}]}",
          "used",
          "topology: {nodes: [{role: etcd, count: 1}]}, workloads: [{name: w, target: consensus, open: {rate: 1/s}, mix: {write: 1}}]",
          "ntpd",
          "topology: {nodes: [{role: etcd, count: 1}]}, clocks: {default: {ntp: {enabled: true, daemon: ntpd}}}",
          "service",
          "topology: {nodes: [{role: service, service: orders, count: 1}]}, services: {graph: [{name: orders}]}",
          "kube",
          """
      topology: {nodes: [{role: kubernetes, count: 1}]},
      kubernetes: {objects: [{kind: Deployment, metadata: {name: web},
        spec: {template: {spec: {containers: [{name: web, image: 'web:1'}]}}}}]}
      """);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      etcd     | node crash --nodes etcd-7
      etcd     | node crash --nodes leader --region mars
      etcd     | network partition --nodes etcd-0 --peers etcd-7
      etcd     | network heal && sleep 1s && chaos node crash --nodes etcd-7
      etcd     | host stop --nodes etcd-0 --process typo
      etcd     | host remove --nodes etcd-0 --path /typo
      etcd     | host unit-file --nodes etcd-0 --unit typo --change mask
      etcd     | host write-file --nodes etcd-0 --path /typo --text a
      etcd     | time remove-source --name typo
      etcd     | workload --name typo --factor 2
      etcd     | etcd compact --via etcd-7
      etcd     | etcd snapshot-restore --file typo
      etcd     | service fail --service orders
      etcd     | end --id typo
      store    | store merge --keep typo
      postgres | postgres drop-slot --name typo
      postgres | postgres finish-prepared --name typo
      service  | service timeout --edge orders:typo --to 1s
      service  | service stale-address --service orders --dependency typo
      service  | service dns --name typo
      service  | scrape drop --job etcd
      service  | scrape fail --job etcd
      kube     | kube restart --object deployment/typo
      kube     | kube delete --object pod/web-typo
      """)
  void aNameThatNeverExistedLeavesTheRunUndecided(String system, String command) throws Exception {
    Report report = run(system, command);

    assertThat(report.invalidCommands()).hasSize(1);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
  }

  @Test
  void aKindOfFaultThatNeverStartsIsNotInvalidButLeavesTheRunUndecided() throws Exception {
    Report report = run("etcd", "node crash --nodes all", "node pause --nodes leader");

    assertThat(report.invalidCommands()).isEmpty();
    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      etcd     | node crash --nodes all                                  | node crash --nodes leader
      etcd     | node crash --nodes etcd-0                               | etcd compact --via etcd-0
      etcd     | network heal                                            | writes resume
      etcd     | host cpu-hog --nodes etcd-0 --process job --duration 1s | host stop --nodes etcd-0 --process job
      postgres | postgres abandoned-slot --name old --duration 1s        | postgres drop-slot --name old
      kube     | kube delete --object deployment/web                     | kube restart --object deployment/web
      """)
  void aCommandAtTheWrongTimeIsListedAndDoesNotChangeTheVerdict(
      String system, String first, String refused) throws Exception {
    Report report = run(system, first, refused);

    assertThat(report.refusals()).hasSize(1);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      etcd  | host write-file --nodes etcd-0 --path /etc/default/etcd --text ETCD_PROXY%3Don
      used  | etcd put --key key-0 --value a
      mysql | mysql change-source --nodes mysql-1 --source mysql-1
      kube  | kube patch --object deployment/web --type json --patch '[{op: add, path: /spec/typo, value: 1}]'
      """)
  void aCommandThatTurnsOutToBeUnsupportedLeavesTheRunUndecided(String system, String command)
      throws Exception {
    Report report = simulate(timeline(system, command), Model.DEFAULT);

    assertThat(report.invalidCommands()).hasSize(1);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      plain | node crash --nodes client-0                       | is a client
      plain | host cpu-hog --nodes client-0                     | is a client
      plain | patroni switchover                                | without Patroni
      plain | postgres freeze-patroni                           | without Patroni
      plain | firewall add --chain input --dport 22 --nodes all | would end all logins
      ntpd  | time makestep --nodes etcd-0                      | runs ntpd
      etcd  | store merge --keep union                          | no nodes of role store
      """)
  void aCommandThatIsKnownToBeUnsupportedIsRejectedBeforeTheRun(
      String system, String command, String problem) throws Exception {
    assertThatThrownBy(() -> simulate(timeline(system, command), Model.DEFAULT))
        .hasMessageContaining(problem);
    try (Run run = begin("{name: s, duration: 30s, " + SYSTEMS.get(system) + "}")) {
      assertThat(run.problemsOf(FaultGrammar.parse("chaos " + command)))
          .singleElement()
          .asString()
          .contains(problem);
    }

    Report frozen = simulate(timeline(system, command), Model.V6);
    assertThat(frozen.refusals()).singleElement().matches(each -> !each.invalid());
  }

  @Test
  void anExpectedRefusalIsNotInvalid() throws Exception {
    String expectation = ", expect: [{event: act-failed, comparator: equal, value: 1}]";
    Report report = simulate(timeline("used", WORKLOAD_WRITE) + expectation, Model.DEFAULT);

    assertThat(report.refusals()).hasSize(1);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void theCommandOfAResponderIsNotInvalid() throws Exception {
    try (Run run = begin("{name: s, duration: 30s, " + SYSTEMS.get("used") + "}")) {
      run.advanceTo(20 * SimTime.SECOND);
      run.perform(new TimedCommand(run.nowNanos(), "chaos " + WORKLOAD_WRITE, "", true));

      assertThat(run.report().refusals()).singleElement().matches(each -> !each.invalid());
    }
  }

  private static String timeline(String system, String command) {
    return SYSTEMS.get(system) + ", timeline: [{at: 20s, fault: \"chaos " + command + "\"}]";
  }

  private static Report simulate(String keys, Model model) throws ScenarioException {
    try (Run run = begin("{name: s, duration: 30s, " + keys + "}", model)) {
      run.advanceTo(30 * SimTime.SECOND);
      return run.report();
    }
  }

  private static Report run(String system, String... commands) throws Exception {
    try (Run run = begin("{name: s, duration: 30s, " + SYSTEMS.get(system) + "}")) {
      run.advanceTo(20 * SimTime.SECOND);
      for (String each : commands) {
        run.perform("chaos " + each);
        run.advanceTo(run.nowNanos() + 3 * SimTime.SECOND);
      }
      run.advanceTo(run.endNanos());
      return run.report();
    }
  }

  private static Run begin(String scenario) throws ScenarioException {
    return begin(scenario, Model.DEFAULT);
  }

  private static Run begin(String scenario, Model model) throws ScenarioException {
    return Run.begin(
        RunRequest.of(ScenarioReader.read("s.yaml", scenario, model), 1), new RunListener() {});
  }
}
