package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.course.CourseDrill;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.drill.Training.Debrief;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.serve.training.Attempt;
import dev.skew.serve.training.ProgressFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plays a drill of the course in real time and records the result. */
@Command(
    name = "train",
    description = {
      "Play the next drill of the on-call course in this terminal.",
      "",
      "Shows a briefing, pages you, and scores your response. The drill runs in real time with a"
          + " fresh seed and needs no server. Exits with 0 if you earn a medal. See"
          + " docs/guides/train-on-call.md."
    })
public final class TrainCommand extends CliCommand {

  private final Course course = Course.standard();

  @Parameters(
      paramLabel = "DRILL",
      arity = "0..1",
      description = "A drill from --list (default: the first one without a medal).")
  private @Nullable String name;

  @Option(names = "--surprise", description = "Play a random drill without its briefing.")
  private boolean isSurprise;

  @Option(names = "--list", description = "List the drills with your best results.")
  private boolean showsList;

  @Option(names = "--overview", description = "Summarize the progress of all trainees.")
  private boolean showsOverview;

  @Option(
      names = "--trainee",
      paramLabel = "NAME",
      description = "Whose progress to use (default: your login name).")
  private @Nullable String trainee;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Repeat an earlier incident. The result is not recorded.")
  private @Nullable Long seed;

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description =
          "Progress file, which trainees can share (default: SKEW_PROGRESS, or"
              + " ~/.local/share/skew/progress.jsonl).")
  private @Nullable Path file;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "Run the drill and keep progress on a Skew server instead.")
  private @Nullable URI server;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Server token (default: SKEW_TOKEN).")
  private @Nullable String token;

  @Override
  public Integer call() throws IOException {
    validate();
    Training training = openTraining();
    CourseText text = new CourseText(console, course, services.program());
    if (showsOverview) {
      text.overview(training.trainees());
      return ExitCode.MET;
    }
    String traineeName = trainee();
    if (showsList) {
      text.progress(training.progress(traineeName));
      return ExitCode.MET;
    }

    try (Training.Drill drill =
        training.start(new Training.DrillRequest(traineeName, name, isSurprise, seed))) {
      text.introduce(drill.briefing());
      play(new SoloSession(drill.session()));
      if (!drill.session().hasEnded()) {
        console.err().println(drill.earlyExitMessage());
        return ExitCode.FAILED;
      }
      console.live("Scoring the drill...");
      Debrief debrief = drill.debrief();
      console.clearLive();
      text.debrief(debrief);
      text.next(training.progress(traineeName));
      return debrief.passes() ? ExitCode.MET : ExitCode.FAILED;
    }
  }

  private void validate() {
    if (Stream.of(name != null, isSurprise, showsList, showsOverview).filter(each -> each).count()
        > 1) {
      throw new BadInputException("specify only one of DRILL, --surprise, --list and --overview");
    }
    if (seed != null && name == null) {
      throw new BadInputException("--seed requires the name of a drill");
    }
    List<String> names = course.drills().stream().map(CourseDrill::name).toList();
    if (name != null && !names.contains(name)) {
      throw new BadInputException(
          "unknown drill '%s'%s\nList the drills with: %s train --list"
              .formatted(name, Suggestions.hint(name, names), services.program()));
    }
  }

  private String trainee() {
    if (trainee == null) {
      String login = System.getProperty("user.name", "").replaceAll("[^\\p{L}\\p{N} ._-]", "");
      return Attempt.isName(login) ? login.strip() : "trainee";
    }
    if (!Attempt.isName(trainee)) {
      throw new BadInputException("--trainee must be " + Attempt.NAME_RULE);
    }
    return trainee.strip();
  }

  private void play(SoloSession session) throws IOException {
    if (LineEditor.isAvailable(console)) {
      LineEditor.run(session, console);
      return;
    }
    CommandLineReader lines = new CommandLineReader(console.in());
    while (!session.hasExited()) {
      String command = lines.nextCommand(() -> {});
      if (command == null) {
        session.finish(console::print, () -> false);
      } else {
        session.run(command, console::print, () -> false);
      }
      session.poll().forEach(each -> console.println(Console.printable(each.line())));
    }
  }

  private Training openTraining() {
    if (server == null) {
      if (token != null) {
        throw new BadInputException("--token requires --server");
      }
      return new LocalTraining(
          new ProgressFile(file == null ? defaultFile() : file), console, services.wallNanos());
    }
    if (file != null) {
      throw new BadInputException("--progress cannot be used with --server");
    }
    return new RemoteTraining(RemoteOptions.of(server, token).openServer(console));
  }

  private static Path defaultFile() {
    String configured = variable("SKEW_PROGRESS", "");
    String home = variable("HOME", System.getProperty("user.home"));
    return configured.isEmpty()
        ? Path.of(variable("XDG_DATA_HOME", home + "/.local/share"), "skew", "progress.jsonl")
        : Path.of(configured);
  }

  private static String variable(String name, String fallback) {
    String value = System.getenv(name);
    return value == null || value.isEmpty() ? fallback : value;
  }
}
