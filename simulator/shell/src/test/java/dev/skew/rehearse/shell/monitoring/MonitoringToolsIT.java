package dev.skew.rehearse.shell.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One member is down and another is partitioned, so the cluster of five still has a leader. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class MonitoringToolsIT {

  private static final String SCENARIO =
      """
      name: monitoring
      start: 2026-11-01T09:00:00Z
      duration: 20m
      topology:
        nodes:
          - { role: etcd, count: 5, version: 3.4.23 }
      timeline:
        - { at: 10s, fault: chaos network partition --nodes etcd-2 }
        - { at: 10s, fault: chaos node crash --nodes etcd-3 }
      """;

  private final SingleUserShell session;

  MonitoringToolsIT() throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("monitoring.yaml", SCENARIO), 1);
    session = new SingleUserShell(request, 360 * SimTime.SECOND, List.of(), RunListener.NONE);
  }

  @AfterAll
  void close() {
    session.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          curl -s etcd-0:2379/health ; 0 ; "health":"true"
          curl -s http://10.244.0.11:2379/version ; 0 ; "etcdserver":"3.4.23"
          curl -s -o /dev/null -w '%{http_code}' etcd-2:2379/health ; 0 ; ^503$
          curl -fsS etcd-2:2379/health ; 22 ; ^curl: .22. The requested URL returned error: 503
          curl -si etcd-0:2379/nothing ; 0 ; ^HTTP/1.1 404 Not Found
          curl -sI etcd-0:2379/health ; 0 ; ^HTTP/1.1 405
          curl -s -w '%{http_code}' etcd-3:2379/health ; 28 ; ^000$
          curl -s etcd-0:9100/metrics ; 0 ; node_load1
          curl etcd-0:81/metrics ; 7 ; port 81: Connection refused
          curl -s etcd-0:2380 ; 2 ; port 2380 is not supported
          curl etcd-9:2379/health ; 6 ; Could not resolve host: etcd-9
          curl https://etcd-0:2379/health ; 35 ; wrong version number
          curl -s etcd-0:2379/v3/kv/range ; 2 ; is not supported
          ssh etcd-0 curl -m 0.5 etcd-2:2379/health ; 28 ; after 500 milliseconds
          ssh etcd-2 curl -s localhost:2379/metrics ; 0 ; etcd_server_has_leader 0
          curl -sG prometheus:9090/api/v1/query --data-urlencode 'query=up == 0' ; 0 ; etcd-3:2379
          curl -s localhost:9090/api/v1/query -d 'query=sum(' ; 0 ; "errorType":"bad_data"
          curl -sg 'prometheus:9090/api/v1/query?query=up{job="etcd"}' ; 0 ; "vector"
          curl -s alertmanager:9093/api/v2/alerts ; 0 ; "state":"active"
          curl -s alertmanager:9093/api/v2/status ; 0 ; "uptime":"2026-11-01T
          promtool query instant http://prometheus:9090 'sum(up{job="etcd"})' ; 0 ; ^.. => 4 @.1793
          promtool query range --step 1m http://prometheus:9090 'count(up)' ; 0 ; ^.. =>\\s+\\d+ @
          promtool query labels http://prometheus:9090 job ; 0 ; (?m)^etcd$
          promtool query instant http://prometheus:9090 'sum(' ; 1 ; ^query error: bad_data
          amtool alert query ; 0 ; ^Alertname +Starts At +Summary +State\\s+\\w+ +2026-11-01 09
          amtool alert -o json nosuch ; 0 ; ^\\[]$
          amtool alert query 'job=~(' ; 1 ; ^amtool: error:
          amtool silence add job=etcd ; 1 ; comment required
          amtool silence add job=etcd -c why -d soon ; 1 ; ^amtool: error:
          amtool silence expire nosuch ; 1 ; not found
          amtool config routes ; 0 ; default-route  receiver:
          """)
  void outputMatchesTheRealTool(String line, int exitCode, String pattern) {
    ShellAnswer answer = session.type(line);

    assertThat(answer.text()).containsPattern(pattern);
    assertThat(answer.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void aSilenceSuppressesAlertsUntilItIsExpired() {
    String count = "amtool alert query -o json | jq length";

    String id = session.type("amtool silence add 'alertname=~.+' -c maintenance").out().strip();

    assertThat(session.type(count).out()).isEqualTo("0\n");
    assertThat(session.type("amtool alert query --silenced").out()).contains("suppressed");
    assertThat(session.type("amtool silence query").out()).contains(id, "alertname=~\".+\"");

    session.type("amtool silence expire " + id);

    assertThat(session.type(count).out()).isNotEqualTo("0\n");
    assertThat(session.type("amtool silence query -q --expired").out()).isEqualTo(id + "\n");
  }
}
