package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Shells;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shared tools show the ports, names and logs that each system declares. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerConventionsIT {

  private static final String SCENARIO =
      """
      name: servers
      duration: 1h
      topology: { nodes: [{ role: etcd }, { role: store, count: 3 }, { role: mysql }] }
      """;

  private final SingleUserShell shell =
      new SingleUserShell(
          RunRequest.of(TestScenarios.read(SCENARIO), 1),
          30 * SimTime.SECOND,
          List.of(),
          RunListener.NONE);

  @AfterAll
  void close() {
    shell.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ssh etcd-0 ss -ltn                            | (?s):2379 .*:2380
          ssh store-0 ss -ltn                           | (?s)(?=.*:9042 )(?=.*:7000 )(?=.*:7070 )
          ssh mysql-0 ss -ltn                           | (?s):3306 .*:9104
          ssh store-0 systemctl is-active cassandra     | ^active
          ssh store-0 pgrep -af cassandra               | /usr/lib/cassandra/store
          ssh store-0 ls /var/lib/cassandra/data        | simulates only some system files
          curl store-0:7199                             | port 7199 is not supported
          curl mysql-0:3306                             | port 3306 is not supported
          mysqldump                                     | not supported in Skew; use mysql
          jstack                                        | not supported in Skew; use nodetool
          """)
  void aToolFollowsTheSystem(String line, String pattern) {
    assertThat(shell.type(line).text()).containsPattern(pattern);
  }

  @Test
  void aServerLogsInItsOwnFormat() {
    try (SingleUserShell restarted = Shells.open()) {
      restarted.type("ssh store-0 systemctl restart cassandra");

      assertThat(restarted.type("ssh store-0 cat /var/log/cassandra/system.log").text())
          .containsPattern("^INFO  [-0-9]{10} [:0-9]{8} [a-zA-Z]");
    }
  }
}
