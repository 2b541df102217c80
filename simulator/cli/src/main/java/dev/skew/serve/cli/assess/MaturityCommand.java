package dev.skew.serve.cli.assess;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.training.maturity.Answers;
import dev.skew.training.maturity.MaturityReport;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Scores a team's readiness. */
@Command(
    name = "maturity",
    description = {
      "Score a team's readiness for timing and consistency failures.",
      "",
      "Scores 15 items from 0 to 5. A server uses runs from the last 30 days as "
          + "evidence and falls back to the team's self-assessment. Without a server, "
          + "only --answers is scored."
    })
@Example(purpose = "Score a self-assessment", line = "skew maturity --answers answers.yaml")
public final class MaturityCommand extends CliCommand {

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Option(
      names = "--answers",
      paramLabel = "FILE",
      description =
          "Self-assessment with a score from 0 to 5 per item, such as 'playbooks: 3'. "
              + "With --server, replaces the stored answers.")
  private @Nullable Path answers;

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException {
    JsonNode score = score();
    if (format.isJson()) {
      console.println(score);
    } else {
      console.print(MaturityDocument.of(score));
    }
    return ExitCode.MET;
  }

  private JsonNode score() throws BadFileException {
    Path file = answers;
    if (file == null) {
      return remote.openServer(console).get("/api/maturity");
    }
    String text = InputFiles.text(file, "a list of answers");
    Answers read = Answers.read(file.toString(), text);
    return remote.isSpecified()
        ? remote.openServer(console).put("/api/maturity/answers", text)
        : JsonText.tree(MaturityReport.of(read)::writeTo);
  }
}
