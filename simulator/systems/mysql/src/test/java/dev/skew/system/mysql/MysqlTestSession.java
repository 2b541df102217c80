package dev.skew.system.mysql;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;

/** A shell on a primary and two replicas with light traffic, five seconds after the start. */
public final class MysqlTestSession implements AutoCloseable {

  private static final String SCENARIO =
      """
      name: statements
      duration: 30m
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      workloads:
        - { name: rows, target: replicas, open: { rate: 2/s }, keys: { count: 2 }, mix: { write: 1 }, start: 1s }
      """;

  private final SingleUserShell session;

  /**
   * @param sections additional sections of the scenario
   */
  public MysqlTestSession(String sections) {
    RunRequest request = RunRequest.of(TestScenarios.read(SCENARIO + sections), 1);
    session = new SingleUserShell(request, 5 * SimTime.SECOND, List.of(), RunListener.NONE);
  }

  public String type(String line) {
    return session.type(line).text().strip();
  }

  /** The rows without their header, or the error. */
  public String sql(int server, String statements) {
    return type("mysql -h mysql-" + server + " -Nse \"" + statements + "\"");
  }

  public String status(int server) {
    return session.type("mysql -h mysql-" + server + " -e 'SHOW REPLICA STATUS\\G'").text();
  }

  public String errorLog(int server) {
    return type("ssh mysql-" + server + " cat /var/log/mysql/error.log");
  }

  void restart(int server) {
    type("ssh mysql-" + server + " sudo systemctl restart mysql; sleep 5");
  }

  @Override
  public void close() {
    session.close();
  }
}
