package dev.skew.serve.cli.alert;

import dev.skew.history.episode.Answer;
import dev.skew.history.review.AnswerFile;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.server.ServerOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tune} for a team's answers about the episodes of its alerts. */
final class ReviewOptions {

  @Option(
      names = "--review",
      description =
          "Ask which episodes of the alerts were real, early warnings or noise, save the "
              + "answers in the file of episodes, and tune with them.")
  private boolean isRequested;

  @Option(
      names = "--episodes",
      paramLabel = "FILE",
      description =
          "The answers of earlier reviews (default: "
              + AnswerFile.DEFAULT_NAME
              + " in the working directory).")
  private @Nullable Path episodes;

  boolean isRequested() {
    return isRequested;
  }

  void validate(ServerOption server, boolean hasHistory, boolean isDryRun) {
    server.refuse(isRequested, "--review", "the command line sends no history");
    server.refuse(episodes != null, "--episodes", "the command line sends no history");
    if (!hasHistory && (isRequested || episodes != null)) {
      throw new BadInputException(
          "%s applies to recorded history; add --prometheus URL or --history FILE"
              .formatted(isRequested ? "--review" : "--episodes"));
    }
    if (isRequested && isDryRun) {
      throw new BadInputException("--dry-run reads no history; remove it or --review");
    }
  }

  /** The answers so far. */
  List<Answer> read(Path directory, Console console) {
    AnswerFile file = file(directory);
    boolean isMissing = Files.notExists(file.path());
    if (isRequested) {
      file.requireAppendable();
    } else if (isMissing && episodes != null) {
      throw new BadInputException(episodes + ": no such file; add --review to create it");
    }
    List<Answer> answers = file.answers();
    if (!isMissing && episodes == null) {
      console.note(
          "using %s from %s".formatted(Sentences.count(answers.size(), "answer"), file.path()));
    }
    return answers;
  }

  AnswerFile file(Path directory) {
    return new AnswerFile(episodes == null ? directory.resolve(AnswerFile.DEFAULT_NAME) : episodes);
  }
}
