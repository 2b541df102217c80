package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.BatchProgress;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.JobsOption;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.training.Play;
import dev.skew.training.PlaySelection;
import dev.skew.training.ScoreJob;
import dev.skew.training.ScoreRequest;
import dev.skew.training.Scoreboard;
import dev.skew.training.input.ScriptFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Plays the drills of a course with a responder script, and prints the results. */
@Command(
    name = "score",
    description = {
      "Score a responder script on all drills of a course, over several seeds.",
      "",
      "Prints the cause and the medal of each play, the reasons for any result below gold, and"
          + " the share of gold. Exits with 0 if every play earns a medal. See docs/training/agents.md."
    })
@Example(purpose = "Score your script", line = "skew score --responder mine.sh")
@Example(
    purpose = "Score the course's own solution to one drill",
    line = "skew score --reference --drills member-down --seeds 1..2")
@OptionGroup(title = "Everyday options", names = "--responder --results --drills --seeds --format")
@OptionGroup(title = "Baselines", names = "--reference --no-response")
@OptionGroup(title = "Course and threads", names = "--course --jobs")
public final class ScoreCommand extends CliCommand {
  @Option(
      names = "--responder",
      paramLabel = "FILE",
      description = "Shell script that starts at the first page, as for skew drill.")
  private @Nullable Path script;

  @Option(names = "--reference", description = "Score the solution that comes with each drill.")
  private boolean isReference;

  @Option(names = "--no-response", description = "Score doing nothing.")
  private boolean isIdle;

  @Option(
      names = "--results",
      paramLabel = "FILE",
      description = "Print the results that skew mcp has stored, instead of playing.")
  private @Nullable Path stored;

  @Mixin private DrillSelection selection = new DrillSelection();

  @Option(names = "--seeds", paramLabel = "A..B", description = "Seed range (default: 1..3).")
  private @Nullable SeedRange seeds;

  @Mixin private JobsOption jobs = new JobsOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() {
    if (Stream.of(script != null, isReference, isIdle, stored != null).filter(each -> each).count()
        != 1) {
      throw new BadInputException(
          "specify one of --responder FILE, --reference, --no-response and --results FILE");
    }
    Scoreboard board = stored == null ? playAll() : read(stored);
    if (format.isJson()) {
      console.printJson(board::writeTo);
    } else {
      board.lines().forEach(line -> console.println(ControlCharacters.toSpaces(line)));
    }
    if (board.count(Play.Result.CRASHED) > 0) {
      return ExitCode.INTERNAL_ERROR;
    }
    return board.passes() ? ExitCode.MET : ExitCode.FAILED;
  }

  private Scoreboard read(Path file) {
    if (selection.isGiven() || seeds != null) {
      throw new BadInputException(
          "--results prints a whole file; remove --course, --drills and --seeds");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Scoreboard.read(in);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  private Scoreboard playAll() {
    ScoreRequest request = request();
    BatchProgress progress =
        new BatchProgress(console, request.plays().count(), "play", services.wallNanos());
    try (Threads threads = new Threads(jobs.threads())) {
      progress.show();
      return ScoreJob.run(request, threads.workers(), play -> progress.onDone(play.drill()));
    } finally {
      console.clearLive();
    }
  }

  private ScoreRequest request() {
    PlaySelection plays = selection.read(seeds, ScoreRequest.DEFAULT_SEEDS, console);
    if (script != null) {
      return new ScoreRequest(plays, script.toString(), Optional.of(ScriptFiles.responder(script)));
    }
    return isReference ? ScoreRequest.ofReference(plays) : ScoreRequest.ofNoResponse(plays);
  }
}
