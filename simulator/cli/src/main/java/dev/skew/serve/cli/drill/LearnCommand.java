package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.kernel.text.Suggestions;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.server.ServerOption;
import dev.skew.training.course.Course;
import dev.skew.training.input.CourseReader;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonText;
import dev.skew.training.lesson.Outline;
import dev.skew.training.live.Training;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.Syllabus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a learner through a lesson of the course. */
@Command(
    name = "learn",
    description = {
      "Take a guided on-call lesson, without a time limit or a score.",
      "",
      "A lesson is a few short steps on a simulated system, in this terminal. It needs no"
          + " server. An unfinished lesson continues where you left it. Exits with 0 if you finish"
          + " it. Then practice it in its drill, with skew "
          + "train. See docs/training/lessons.md."
    })
@Example(purpose = "Take your next lesson", line = "skew learn")
@Example(purpose = "See all lessons and your progress", line = "skew learn --list")
public final class LearnCommand extends CliCommand {

  @Parameters(
      paramLabel = "LESSON",
      arity = "0..1",
      description = "A lesson from --list (default: your next one).")
  private @Nullable String name;

  @Option(
      names = "--course",
      paramLabel = "DIR",
      description = "Your team's course directory (default: the built-in course).")
  private @Nullable Path directory;

  @Option(names = "--list", description = "List the lessons and their drills, with your progress.")
  private boolean showsList;

  @Option(names = "--restart", description = "Start an unfinished lesson again from step 1.")
  private boolean startsAgain;

  @Mixin private ServerOption server = new ServerOption();

  @Mixin private ProgressOptions trainee = new ProgressOptions();

  @Override
  public Integer call() throws IOException {
    trainee.validate(server.isGiven());
    Training training = openTraining();
    Syllabus course = training.syllabus();
    if (course.lessons().isEmpty()) {
      throw new BadInputException(
          "this course has no lessons; add them to its directory lessons. See docs/training/lessons.md");
    }
    Progress progress = training.progress(trainee.name(training));
    Optional<Outline> chosen =
        name == null ? progress.nextLesson(course) : Optional.of(named(name, course));
    if (showsList || chosen.isEmpty()) {
      list(course, progress);
      return ExitCode.MET;
    }
    if (!play(training, progress.trainee(), chosen.get())) {
      return ExitCode.FAILED;
    }
    printNext(course, training.progress(progress.trainee()));
    return ExitCode.MET;
  }

  private Training openTraining() {
    if (server.isGiven() && directory != null) {
      throw new BadInputException(
          "a server has its own course; pass --course to skew serve instead");
    }
    if (server.isGiven()) {
      return new RemoteTraining(server.open(console), /* mayAbandon= */ false, null, console);
    }
    server.validate();
    Course course =
        directory == null ? Course.standard() : CourseReader.course(directory, null, console);
    return trainee.localTraining(course, console, services);
  }

  private static Outline named(String name, Syllabus course) {
    List<String> known = course.lessons().stream().map(Outline::name).toList();
    if (!known.contains(name)) {
      throw new BadInputException(
          "unknown lesson '%s'%s\nFor the lessons of your own course, add --course DIR."
              .formatted(name, Suggestions.hint(name, known)));
    }
    return course.lessons().get(known.indexOf(name));
  }

  /** Returns whether the learner has finished. */
  private boolean play(Training training, String learner, Outline outline) throws IOException {
    console.println(console.paint(Paint.STRONG, ControlCharacters.toSpaces(outline.title())));
    console.println(LessonText.plain(outline.summary()));
    console.paragraph(LessonSession.COMMANDS);
    console.println("Take your time: the system stands still between your commands.");
    try (Training.OpenLesson lesson = training.startLesson(learner, outline.name())) {
      if (lesson.isResumed() && startsAgain) {
        lesson.move(LessonMove.back(1));
      } else if (lesson.isResumed()) {
        console.println("You continue where you left off. To start again, type back 1.");
      }
      LessonSession session = new LessonSession(lesson);
      console.println(session.currentStep());
      SessionInput.run(session, console);
      if (!session.isFinished()) {
        console.err().println(farewell(lesson, outline, session.step()));
      }
      return session.isFinished();
    }
  }

  private String farewell(Training.OpenLesson lesson, Outline outline, int step) {
    if (!lesson.keepsPlace()) {
      return "The lesson is not finished, and your place in it could not be stored.";
    }
    return "The lesson is not finished. %sContinue at step %d with: %s learn %s%s%s%s"
        .formatted(
            server.isGiven() ? "The server keeps your place until you start another lesson.\n" : "",
            step,
            services.program(),
            outline.name(),
            directory == null ? "" : " --course " + DisplayText.quoted(directory.toString()),
            trainee.arguments(),
            server.argument());
  }

  private void list(Syllabus course, Progress progress) {
    console.print(new CourseDocuments(course).path(progress));
    console.println();
    printNext(course, progress);
  }

  private void printNext(Syllabus course, Progress progress) {
    CourseCommands commands = new CourseCommands(services.program(), directory, server.argument());
    console.print(new CourseDocuments(course).next(progress, commands));
  }
}
