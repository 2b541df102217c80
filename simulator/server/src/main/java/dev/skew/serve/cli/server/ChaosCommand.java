package dev.skew.serve.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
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
      "The syntax is the same as in a scenario's timeline, for example: skew chaos network"
          + " partition --nodes 40%%. See docs/faults.md for all faults."
    })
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
