package dev.skew.conformance;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;

/** The simulated side. */
final class Sandbox implements Side {

  private final StoreRequests requests = new StoreRequests();
  private final SingleUserShell desk;

  Sandbox(Scenario scenario, long seed, String rules) throws BadFileException {
    RuleFile file = RuleFile.read("rules.yml", rules, scenario.monitoring().dialect());
    desk =
        new SingleUserShell(
            RunRequest.of(scenario, seed),
            WARM_UP.toNanos(),
            List.of(),
            AlertingConfig.of(file.groups()),
            requests);
    desk.type("claim() { :; }");
  }

  @Override
  public ShellAnswer run(String command) {
    if (command.startsWith(StoreRequests.COMMAND)) {
      return requests.run(command, desk);
    }
    desk.type(": >/tmp/stdout");
    ShellAnswer answer = desk.type("{ " + command + "\n} >/tmp/stdout");
    return new ShellAnswer(desk.type("cat /tmp/stdout").out(), answer.err(), answer.exitCode());
  }

  @Override
  public void close() {
    desk.close();
  }
}
