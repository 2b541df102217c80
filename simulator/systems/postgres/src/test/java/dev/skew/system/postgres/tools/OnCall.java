package dev.skew.system.postgres.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;

/** A shell on three database hosts without traffic, 25 seconds into their run. */
final class OnCall implements AutoCloseable {
  private final SingleUserShell shell;

  /**
   * @param settings the section {@code postgres}
   */
  OnCall(String settings) {
    String scenario =
        """
        name: tools
        start: 2026-11-01T09:00:00Z
        duration: 1h
        topology: { nodes: [{ role: postgres, count: 3 }, { role: etcd, count: 3 }, { role: client }] }
        postgres: { %s }
        """
            .formatted(settings);
    shell =
        new SingleUserShell(
            RunRequest.of(TestScenarios.read(scenario), 1),
            25 * SimTime.SECOND,
            List.of(),
            RunListener.NONE);
  }

  /** The output of a line that must succeed. */
  String out(String line) {
    return type(line, 0).out();
  }

  /** The errors of a line that must end with an exit code. */
  String err(String line, int exitCode) {
    return type(line, exitCode).err();
  }

  /** The status of a request, followed by its body. */
  String http(String request) {
    return out(
        "curl -s -o /tmp/body -w '%{http_code} ' "
            + request
            + "; cat /tmp/body 2>/dev/null; rm -f /tmp/body");
  }

  private ShellAnswer type(String line, int exitCode) {
    ShellAnswer answer = shell.type(line);
    assertThat(answer.exitCode()).as(line + ": " + answer.text()).isEqualTo(exitCode);
    return answer;
  }

  @Override
  public void close() {
    shell.close();
  }
}
