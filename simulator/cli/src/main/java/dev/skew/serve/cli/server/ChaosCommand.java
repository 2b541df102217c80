package dev.skew.serve.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Injects or clears a fault in a remote sandbox. */
@Command(
    name = "chaos",
    description = {
      "Inject or clear a fault in a sandbox on a server.",
      "",
      "A sandbox is a simulation that runs on a server (skew serve). The syntax is the "
          + "same as in a scenario's timeline. See docs/simulation/scenarios.md."
    })
@Example(
    purpose = "Cut off 40% of the nodes in the server's only sandbox",
    line = "skew chaos network partition --nodes 40%")
@Example(purpose = "End the partition", line = "skew chaos network heal")
public final class ChaosCommand extends CliCommand {

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Parameters(paramLabel = "ARG", arity = "1..*", description = "Fault command and its options.")
  private List<String> words = List.of();

  @Override
  public Integer call() {
    String line = ChaosLine.ofArguments(words);
    JsonNode response = remote.open(console).post("/commands", Map.of("command", line));
    for (JsonNode each : response.path("outcome")) {
      String nodes = each.path("nodes").asText();
      String detail = each.path("reason").asText(each.path("answer").asText(nodes));
      console.println(each.path("command").asText() + (detail.isEmpty() ? "" : ": " + detail));
    }
    return response.path("refused").asBoolean() ? ExitCode.FAILED : ExitCode.MET;
  }
}
