package dev.skew.serve.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
public final class ChaosCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Parameters(paramLabel = "ARG", arity = "1..*", description = "Fault command and its options.")
  private List<String> words = List.of();

  public ChaosCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    String line = "chaos " + String.join(" ", words);
    JsonNode response = remote.open(console).post("/commands", Map.of("command", line));
    for (JsonNode each : response.path("outcome")) {
      String nodes = each.path("nodes").asText();
      String detail = each.path("reason").asText(each.path("answer").asText(nodes));
      console
          .out()
          .println(each.path("command").asText() + (detail.isEmpty() ? "" : ": " + detail));
    }
    return response.path("refused").asBoolean() ? ExitCode.FAILED : ExitCode.MET;
  }
}
