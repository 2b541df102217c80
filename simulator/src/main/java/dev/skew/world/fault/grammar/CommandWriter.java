package dev.skew.world.fault.grammar;

import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultScript.Step;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Group;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.SelectorText;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.Optional;

/** Formats commands so that they parse back to equal ones. */
final class CommandWriter {

  private CommandWriter() {}

  static String write(FaultScript script) {
    StringBuilder line = new StringBuilder();
    Duration elapsed = Duration.ZERO;
    for (Step step : script.steps()) {
      line.append(line.isEmpty() ? "" : " && ");
      if (!step.after().equals(elapsed)) {
        line.append("sleep ").append(Quantities.duration(step.after().minus(elapsed)));
        line.append(" && ");
        elapsed = step.after();
      }
      line.append(write(step.command()));
    }
    return line.toString();
  }

  static String write(FaultCommand command) {
    Verb<?> verb = FaultTypes.of(command.fault()).verb();
    StringBuilder line = new StringBuilder(verb.call());
    verb.writeFlags(command.fault(), line);
    if (verb.nodes() != Verb.Nodes.NONE) {
      writeNodes(command, verb, line);
    }
    Optional<Duration> duration = command.duration();
    duration.ifPresent(time -> line.append(" --duration ").append(Quantities.duration(time)));
    return line.toString();
  }

  private static void writeNodes(FaultCommand command, Verb<?> verb, StringBuilder line) {
    NodeSelector nodes = command.nodes();
    NodeSelector defaultNodes = verb.who().fallback();
    NodeSelector.Amount defaultAmount = defaultNodes == null ? Group.ALL : defaultNodes.amount();
    if (verb.nodes() == Verb.Nodes.NEEDED || !nodes.amount().equals(defaultAmount)) {
      line.append(" --").append(verb.who().name()).append(' ');
      line.append(SelectorText.write(nodes.amount()));
    }
    if (nodes.role() != null) {
      line.append(" --role ").append(nodes.role());
    }
    if (nodes.region() != null) {
      line.append(" --region ").append(nodes.region());
    }
    if (command.require() != FaultCommand.Require.ANY) {
      line.append(" --require ").append(command.require().label());
    }
  }
}
