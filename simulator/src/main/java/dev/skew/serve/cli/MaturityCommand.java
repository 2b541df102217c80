package dev.skew.serve.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.maturity.Answers;
import dev.skew.rehearse.maturity.Maturity;
import dev.skew.rehearse.maturity.MaturityJson;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tells how ready a team is. */
@Command(
    name = "maturity",
    description = {
      "Score how ready a team is for what time does to distributed systems.",
      "",
      "Fifteen items of up to five points. A server takes them from the runs of its last 30 days where"
          + " these tell something, and from the team's answers where they do not. Without a server"
          + " there are only answers."
    })
final class MaturityCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Option(
      names = "--answers",
      paramLabel = "FILE",
      description =
          "What the team says of itself: items with 0 to 5 points, as 'playbooks: 3'. With --server it"
              + " is kept there.")
  private @Nullable Path answers;

  @Mixin private TextOrJson format = new TextOrJson();

  MaturityCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    JsonNode score = score();
    if (format.isJson()) {
      console.out().println(score);
    } else {
      new MaturityText(console).write(score);
    }
    console.out().flush();
    return ExitCode.MET;
  }

  private JsonNode score() throws BadInputException {
    Path file = answers;
    if (file == null) {
      return remote.openServer(System.getenv(), console).get("/api/maturity");
    }
    String text = InputFiles.answersText(file);
    Answers read;
    try {
      read = Answers.read(file.toString(), text);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems().stream().map(Object::toString).toList());
    }
    return remote.isNamed()
        ? remote.openServer(System.getenv(), console).put("/api/maturity/answers", text)
        : json(Maturity.of(List.of(), read, Instant.EPOCH));
  }

  /** As a server would answer. */
  private static JsonNode json(Maturity maturity) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new JsonResults(new PrintStream(out, false, StandardCharsets.UTF_8), "")
        .line(json -> MaturityJson.write(json, maturity));
    try {
      return new ObjectMapper().readTree(out.toString(StandardCharsets.UTF_8));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
