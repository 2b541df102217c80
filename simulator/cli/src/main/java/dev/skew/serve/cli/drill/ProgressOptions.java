package dev.skew.serve.cli.drill;

import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import dev.skew.training.course.Course;
import dev.skew.training.live.LocalTraining;
import dev.skew.training.live.Training;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.ProgressFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say who plays a course, and where their progress is kept. */
class ProgressOptions {

  @Option(
      names = "--trainee",
      paramLabel = "NAME",
      description = "Whose progress to use (default: the owner of the token, or your login name).")
  private @Nullable String trainee;

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description =
          "Progress file, which trainees can share (default: SKEW_PROGRESS, or"
              + " ~/.local/share/skew/progress.jsonl).")
  private @Nullable Path file;

  void validate(boolean isOnServer) {

    if (file != null && isOnServer) {
      throw new BadInputException("--progress cannot be used with --server");
    }
  }

  /** The given options, each after a space, for a command that continues this one. */
  String arguments() {
    return (trainee == null ? "" : " --trainee " + DisplayText.quoted(trainee))
        + (file == null ? "" : " --progress " + DisplayText.quoted(file.toString()));
  }

  boolean isNamed() {
    return trainee != null;
  }

  String name(Training training) {
    return trainee == null ? training.person().orElseGet(this::name) : name();
  }

  String name() {
    if (trainee == null) {
      String login = System.getProperty("user.name", "").replaceAll("[^\\p{L}\\p{N} ._-]", "");
      return Attempt.isName(login) && !Attempt.isReserved(login) ? login.strip() : "trainee";
    }
    if (Attempt.isReserved(trainee)) {
      throw new BadInputException("--trainee" + Attempt.RESERVED);
    }
    if (!Attempt.isName(trainee)) {
      throw new BadInputException("--trainee must be " + Attempt.NAME_RULE);
    }
    return Attempt.normalize(trainee);
  }

  /** Plays a course in this process, with this progress file. */
  LocalTraining localTraining(Course course, Console console, Services services) {
    return new LocalTraining(
        course, progressFile(), console, services.wallNanos(), console.isInteractive());
  }

  ProgressFile progressFile() {
    String configured = variable("SKEW_PROGRESS", "");
    Path fallback = configured.isEmpty() ? dataFile("progress.jsonl") : Path.of(configured);
    return new ProgressFile(file == null ? fallback : file);
  }

  /** A path in the user's data directory. */
  static Path dataFile(String name) {
    String home = variable("HOME", System.getProperty("user.home"));
    return Path.of(variable("XDG_DATA_HOME", home + "/.local/share"), "skew", name);
  }

  private static String variable(String name, String fallback) {
    String value = System.getenv(name);
    return value == null || value.isEmpty() ? fallback : value;
  }
}
