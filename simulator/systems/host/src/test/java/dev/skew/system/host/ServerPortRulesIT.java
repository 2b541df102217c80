package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Firewall rules for the ports of PostgreSQL, services and pods. */
class ServerPortRulesIT {

  private static final String DATABASE =
      """
      topology: { nodes: [{ role: postgres, count: 2 }, { role: etcd, count: 1 }] }
      workloads: [{ name: w, target: postgres, start: 3s, open: { rate: 5/s }, mix: { write: 1 } }]
      """;

  private static final String USERS =
      "workloads: [{ name: users, target: services, start: 3s, open: { rate: 5/s } }]\n";

  private static final String GRAPH =
      """
      services:
        graph: [{ name: web }, { name: api }]
        edges: [{ from: web, to: api }, { from: api, to: postgres }]
      """;

  private static final Map<String, String> SYSTEMS =
      Map.of(
          "direct",
          DATABASE,
          "pooled",
          DATABASE + "postgres: { pgbouncer: { enabled: true } }\n",
          "proxied",
          DATABASE + "postgres: { routing: proxy }\n",
          "machines",
          USERS
              + GRAPH
              + """
          topology:
            nodes: [{ role: service, service: web }, { role: service, service: api }, { role: postgres }]
          """,
          "pods",
          USERS
              + GRAPH
              + """
          topology: { nodes: [{ role: kubernetes }, { role: postgres }] }
          kubernetes:
            objects:
              - kind: Deployment
                metadata: { name: web }
                spec: { template: { spec: { containers: [{ ports: [{ containerPort: 3000 }] }] } } }
              - kind: Deployment
                metadata: { name: api }
                spec:
                  template:
                    spec:
                      containers: [{ readinessProbe: { tcpSocket: { port: 9000 }, periodSeconds: 1 } }]
          """);

  @Test
  void aRuleForThePortOfThePrimaryFailsTheRun() {
    Report report =
        TestScenarios.simulate(
            """
            name: port-rule-postgres
            description: Do writes survive a firewall rule on the port of the primary?
            duration: 30s
            topology: { nodes: [{ role: postgres, count: 2 }] }
            workloads:
              - { name: w, target: postgres, start: 3s, open: { rate: 5/s }, mix: { write: 1 } }
            timeline:
              - { at: 5s, fault: chaos firewall add --chain input --dport 5432 --nodes postgres-0 }
            expect:
              - { measure: write-availability, comparator: at-least, value: 99% }
            """);

    assertThat(report.refusals()).isEmpty();
    assertThat(report.verdict()).isEqualTo(Report.Verdict.FAILED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      direct   | --chain output --sport 5432 --nodes postgres-0                        | true
      direct   | --chain input --dport 5432 --nodes postgres-1                         | false
      direct   | --chain input --dport 8008 --nodes postgres-0                         | false
      pooled   | --chain input --dport 6432 --nodes postgres-0                         | true
      pooled   | --chain input --dport 5432 --nodes postgres-0                         | false
      proxied  | --chain input --dport 8008 --nodes postgres-0                         | true
      machines | --chain input --dport 8080 --nodes api-0                              | true
      machines | --chain input --dport 8080 --source postgres-0 --nodes api-0          | false
      machines | --chain output --dport 5432 --nodes api-0                             | true
      machines | --chain output --dport 5432 --nodes web-0                             | false
      pods     | --chain forward --dport 3000 --nodes kubernetes-0                     | true
      pods     | --chain forward --dport 9000 --nodes kubernetes-0                     | true
      pods     | --chain forward --dport 5432 --nodes kubernetes-0                     | true
      pods     | --chain forward --destination postgres-0 --nodes kubernetes-0         | true
      pods     | --chain forward --dport 3000 --source postgres-0 --nodes kubernetes-0 | false
      pods     | --chain output --dport 9000 --nodes kubernetes-0                      | true
      pods     | --chain input --dport 5432 --nodes postgres-0                         | true
      pods     | --chain input --dport 10250 --nodes kubernetes-0                      | false
      """)
  void aRuleCutsOnlyTheConnectionsThatItMatches(String system, String rule, boolean cutsUsers) {
    Report report = TestScenarios.simulate(scenario(system) + timeline(rule));

    assertThat(report.refusals()).isEmpty();
    assertThat(TestScenarios.measured(report, "failed-time") > 0).isEqualTo(cutsUsers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      direct   | --chain input --dport 6432 --nodes postgres-0    | listens on 5432, 8008
      direct   | --chain input --dport 22 --nodes postgres-0      | would end all logins
      machines | --chain forward --dport 8080 --nodes api-0       | runs no pods
      pods     | --chain input --dport 3000 --nodes kubernetes-0  | use --chain forward for its pods, whose ports are 3000, 9000
      pods     | --chain output --dport 5432 --nodes kubernetes-0 | use --chain forward
      """)
  void aScenarioCannotPlanARuleThatMatchesNothing(String system, String rule, String problem) {
    assertThat(TestScenarios.problems(scenario(system) + timeline(rule)))
        .singleElement()
        .asString()
        .contains(problem);
  }

  @Test
  void aFrozenModelStillRefusesThePortOfPostgres() {
    String rule = "--chain input --dport 5432 --nodes postgres-0";
    Report report = TestScenarios.simulate("model: 6\n" + scenario("direct") + timeline(rule));

    assertThat(report.refusals()).hasSize(1);
    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void theToolsOfPostgresEachUseTheirOwnPort() {
    try (SingleUserShell shell = shell("pooled")) {
      succeeds(shell, "ssh postgres-0 iptables -A INPUT -p tcp --dport 5432 -j DROP");

      assertThat(shell.type("pg_isready -h postgres-0").exitCode()).isNotZero();
      succeeds(shell, "psql -h postgres-0 -p 6432 -c 'select 1'");
      succeeds(shell, "curl -sf postgres-0:8008/primary");

      succeeds(shell, "ssh postgres-0 iptables -F");
      succeeds(shell, "pg_isready -h postgres-0");
    }
  }

  @Test
  void theTrafficOfPodsPassesForwardAndNotInput() {
    String request = "curl -sf -m 2 web/";
    try (SingleUserShell shell = shell("pods")) {
      succeeds(shell, "ssh kubernetes-0 iptables -A INPUT -p tcp --dport 3000 -j DROP");
      succeeds(shell, request);

      succeeds(shell, "ssh kubernetes-0 iptables -A FORWARD -p tcp --dport 3000 -j DROP; sleep 30");
      assertThat(shell.type(request).exitCode()).isEqualTo(28);
      assertThat(succeeds(shell, "promql 'up == 0'")).containsOnlyOnce("=>").contains("web");
      assertThat(succeeds(shell, "ssh kubernetes-0 iptables -L FORWARD -nv"))
          .containsPattern("\n +[1-9]\\d* .* DROP .* dpt:3000\n");

      succeeds(shell, "ssh kubernetes-0 iptables -F FORWARD");
      succeeds(shell, request);
    }
  }

  private static String succeeds(SingleUserShell shell, String line) {
    ShellAnswer answer = shell.type(line);
    assertThat(answer.exitCode()).as(line + ": " + answer.text()).isZero();
    return answer.out();
  }

  private static SingleUserShell shell(String system) {
    Scenario scenario = TestScenarios.read("name: ports\nduration: 1h\n" + SYSTEMS.get(system));
    return new SingleUserShell(
        RunRequest.of(scenario, 1), 20 * SimTime.SECOND, List.of(), new RunListener() {});
  }

  private static String scenario(String system) {
    return "name: ports\nduration: 45s\n" + SYSTEMS.get(system);
  }

  private static String timeline(String rule) {
    return "timeline: [{ at: 15s, fault: chaos firewall add " + rule + " }]\n";
  }
}
