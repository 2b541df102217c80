package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.Bastion;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.ArrayList;
import java.util.List;

/** A shell on a cluster of three members with a light write load. */
final class EtcdShell implements AutoCloseable {

  private final Bastion bastion;

  EtcdShell(String version, String sections) {
    this(
        TestScenarios.read(
            """
        name: etcd
        duration: 1h
        topology:
          nodes:
            - { role: etcd, count: 3, version: %s }
            - { role: client }
        workloads:
          - { name: config, target: consensus, open: { rate: 5/s }, keys: { count: 3 }, mix: { write: 1 } }
        """
                    .formatted(version)
                + sections),
        10);
  }

  EtcdShell(Scenario scenario, int seconds) {
    bastion =
        new Bastion(
            RunRequest.of(scenario, 1),
            RunbookPack.standard(),
            AlertingConfig.of(scenario.builtInRules()),
            RunListener.NONE);
    bastion.advanceTo(seconds * SimTime.SECOND);
  }

  /** The command line that adds a member and appends the printed variables to the member's file. */
  static String addMember(String node, String flags) {
    return "(set -o pipefail; etcdctl member add %1$s --peer-urls=http://%1$s:2380 %2$s | ssh %1$s sudo tee -a /etc/default/etcd)"
        .formatted(node, flags);
  }

  /** Runs the lines and returns the stdout and stderr of the last one. */
  String type(String... lines) {
    String text = "";
    for (String line : lines) {
      text = execute(line).text();
    }
    return text;
  }

  /** Runs lines that must succeed. */
  void run(String... lines) {
    for (String line : lines) {
      ShellAnswer answer = execute(line);
      assertThat(answer.exitCode()).as("%s%n%s", line, answer.text()).isZero();
    }
  }

  /** Runs to the end of the scenario. */
  Report finish() {
    Run run = bastion.run();
    bastion.advanceTo(run.endNanos());
    return run.report();
  }

  ShellAnswer execute(String line) {
    List<ShellAnswer> answers = new ArrayList<>();
    long nanos = bastion.run().nowNanos();
    bastion.type("oncall", nanos, line, (act, number) -> true, answers::add);
    for (; answers.isEmpty(); nanos += 10 * SimTime.MILLISECOND) {
      bastion.advanceTo(nanos);
    }
    return answers.get(0);
  }

  /** The value of a query with one result. */
  double value(String query) {
    String text = type("promql '" + query + "'").strip();
    assertThat(text).as(query).containsOnlyOnce("=> ");
    return Double.parseDouble(text.replaceFirst("(?s).*=> (\\S+).*", "$1"));
  }

  long revision() {
    return Long.parseLong(type("etcdctl get none -w json | jq .header.revision").strip());
  }

  @Override
  public void close() {
    bastion.close();
  }
}
