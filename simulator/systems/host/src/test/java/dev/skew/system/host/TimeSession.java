package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;

/** An on-call shell on one idle machine, ten minutes after it has started. */
final class TimeSession implements AutoCloseable {

  static final String ONE = "servers: [{name: ntp-a}]";
  static final String TWO = "servers: [{name: ntp-a}, {name: ntp-b}]";
  static final String THREE = "servers: [{name: ntp-a}, {name: ntp-b}, {name: ntp-c}]";

  private final SingleUserShell session;

  /** Takes the keys of {@code clocks.default.ntp}. */
  TimeSession(String... ntp) throws ScenarioException {
    this(2, String.join(", ", ntp));
  }

  TimeSession(int model, String ntp) throws ScenarioException {
    String scenario =
        """
        name: time
        model: %d
        start: 2026-11-01T09:00:00Z
        duration: 3h
        topology: { nodes: [{ role: mysql }] }
        clocks: { default: { ntp: { maxPoll: 64s, %s } } }
        """
            .formatted(model, ntp);
    RunRequest request = RunRequest.of(ScenarioReader.read("time.yaml", scenario), 1);
    session = new SingleUserShell(request, 10 * SimTime.MINUTE, List.of(), RunListener.NONE);
  }

  ShellAnswer type(String line) {
    return session.type(line);
  }

  /** Runs lines that must succeed, and returns the output of the last. */
  String run(String... lines) {
    String out = "";
    for (String line : lines) {
      ShellAnswer answer = type(line);
      assertThat(answer.exitCode()).as(line + ": " + answer.text()).isZero();
      out = answer.out();
    }
    return out;
  }

  /** Runs a line on the machine. */
  String ssh(String line) {
    return run("ssh mysql-0 \"" + line + "\"");
  }

  /** The value of a query with one series, at the last scrape. */
  double value(String query) {
    String out = run("promql '" + query + "'").strip();
    assertThat(out).as(query).contains("=> ").hasLineCount(1);
    return Double.parseDouble(out.substring(out.lastIndexOf(' ') + 1));
  }

  /** How far the clock is ahead of true time, in seconds. */
  double skew() {
    return Double.parseDouble(ssh("date +%s.%N").strip())
        - Double.parseDouble(run("date +%s.%N").strip());
  }

  String log() {
    return run("SELECT message FROM events WHERE component IN ('chronyd', 'ntpd')");
  }

  @Override
  public void close() {
    session.close();
  }
}
