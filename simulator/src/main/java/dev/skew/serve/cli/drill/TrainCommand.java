package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.course.CourseDrill;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.serve.training.Attempt;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
public final class TrainCommand implements Callable<Integer> {

  private final Services services;
  private final Console console;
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

  @Mixin private TrainingOptions options = new TrainingOptions();

  public TrainCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException, IOException {
    validate();
    Training training = options.open(services, console);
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

  private void validate() throws BadInputException {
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

  private String trainee() throws BadInputException {
    if (trainee == null) {
      String login = System.getProperty("user.name", "").replaceAll("[^\\p{L}\\p{N} ._-]", "");
      return Attempt.isName(login) ? login.strip() : "trainee";
    }
    if (!Attempt.isName(trainee)) {
      throw new BadInputException("--trainee must be " + Attempt.NAME_RULE);
    }
    return trainee.strip();
  }

  private void play(SoloSession session) throws IOException, BadInputException {
    if (LineEditor.isAvailable(console)) {
      LineEditor.run(session, console);
      return;
    }
    CommandLineReader lines = new CommandLineReader(console.in());
    while (!session.hasExited()) {
      String command = lines.nextCommand(() -> {});
      if (command == null) {
        session.finish(this::print, () -> false);
      } else {
        session.run(command, this::print, () -> false);
      }
      session.poll().forEach(each -> console.out().println(Console.printable(each.line())));
    }
  }

  private void print(ShellAnswer output) {
    output
        .chunks()
        .forEach(each -> (each.isError() ? console.err() : console.out()).print(each.text()));
  }
}
