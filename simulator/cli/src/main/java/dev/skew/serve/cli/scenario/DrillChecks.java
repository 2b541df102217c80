package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.JsonObject;
import dev.skew.monitoring.input.FileKind;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.BatchProgress;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Threads;
import dev.skew.training.check.CauseCheck;
import dev.skew.training.check.LessonCheck;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.input.CourseReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plays the course drills and lessons among the arguments of {@code skew check}. */
final class DrillChecks {

  /**
   * The plays of one drill or lesson.
   *
   * @param omissions what was not checked, and why
   * @param failedStep the step at which a lesson cannot be finished
   */
  record Result(List<CauseCheck> causes, List<String> omissions, Optional<String> failedStep) {

    Result(List<CauseCheck> causes, List<String> omissions) {
      this(causes, omissions, Optional.empty());
    }

    boolean fails() {
      return failedStep.isPresent() || causes.stream().anyMatch(each -> !each.failures().isEmpty());
    }

    List<String> lines(Path file, String program) {
      List<String> lines = new ArrayList<>();
      for (CauseCheck each : causes) {
        String place =
            "%s: %sseed %d: "
                .formatted(
                    file,
                    each.cause().isEmpty() ? "" : "cause " + each.cause() + ", ",
                    each.seed());
        if (!each.results().isEmpty()) {
          lines.add(place + String.join("; ", each.results()));
        }
        each.notes().forEach(note -> lines.add("note: " + place + note));
        each.failures().forEach(failure -> lines.add("failed: " + place + failure));
        if (!each.failures().isEmpty()) {
          lines.add(
              "  to see the run: %s drill %s --seed %d --report debrief.html"
                  .formatted(program, DisplayText.quoted(file.toString()), each.seed()));
        }
      }
      failedStep.ifPresent(each -> lines.add("failed: " + file + ": " + each));
      omissions.forEach(each -> lines.add("note: " + file + ": not checked: " + each));
      return lines;
    }

    void writeTo(JsonObject json) {
      json.putObjects("causes", causes, (out, each) -> each.writeTo(out))
          .put("notChecked", omissions)
          .putIfPresent("failedStep", failedStep);
    }
  }

  private final Map<Path, CourseDrill> drills = new LinkedHashMap<>();
  private final Map<Path, CourseLesson> lessons = new LinkedHashMap<>();
  private final Map<Path, Result> results = new HashMap<>();
  private final Set<Path> directories = new HashSet<>();

  /** Each with the argument that led to it. */
  private final Map<String, Path> problems = new LinkedHashMap<>();

  private final Console console;

  /** Reads the courses and course drills among the arguments. */
  DrillChecks(List<Path> arguments, @Nullable Model model, Console console) {
    this.console = console;
    for (Path argument : arguments) {
      try {
        if (CourseReader.isCourse(argument, model)) {
          directories.add(key(argument.resolve("dashboards")));
          CourseReader.Contents own = CourseReader.contents(argument, model, console);
          own.drills().forEach((file, drill) -> drills.putIfAbsent(key(file), drill));
          own.lessons().forEach((file, lesson) -> lessons.putIfAbsent(key(file), lesson));
        }
      } catch (BadInputException e) {
        e.problems().forEach(problem -> problems.putIfAbsent(problem, argument));
      }
    }
  }

  /** Adds the problems of the courses, each to its file if that is among those checked. */
  List<CheckedFile> addProblems(List<CheckedFile> checked) {
    Map<String, CheckedFile> byName = new LinkedHashMap<>();
    checked.forEach(each -> byName.put(each.file().toString(), each));
    problems.forEach(
        (problem, argument) -> {
          String named = problem.substring(0, Math.max(0, problem.indexOf(':')));
          byName.compute(
              byName.containsKey(named) ? named : argument.toString(),
              (name, file) ->
                  (file == null ? new CheckedFile(argument, List.of(), List.of()) : file)
                      .withProblem(problem));
        });
    return List.copyOf(byName.values());
  }

  /** Accounts for the course drills that are deeper in a directory than those of its course. */
  void skipNested(List<CheckInputs.Input> inputs, @Nullable Model model) {
    for (CheckInputs.Input input : inputs) {
      if (input.kind() == FileKind.LESSON && !lessons.containsKey(key(input.file()))) {
        results.put(
            key(input.file()),
            new Result(
                List.of(),
                List.of("its system and how it plays; name the directory of its course")));
      }
      if (problems.isEmpty()
          && input.kind() == FileKind.SCENARIO
          && !drills.containsKey(key(input.file()))
          && CourseReader.isCourse(input.file(), model)) {
        results.put(
            key(input.file()),
            new Result(List.of(), List.of("how it plays; name the file or its course")));
      }
    }
  }

  boolean isEmpty() {
    return drills.isEmpty();
  }

  /** Whether a file is a dashboard of a course. */
  boolean hasRead(Path file) {
    return file.toString().endsWith(".json")
        && directories.stream().anyMatch(key(file)::startsWith);
  }

  /**
   * @param excuse why no drill is played; empty to play them
   */
  void play(String excuse, LongSupplier wallNanos) {
    Map<Path, List<Assignment>> planned = new LinkedHashMap<>();
    drills.forEach(
        (file, drill) ->
            planned.put(
                file,
                obstacle(drill, excuse).isPresent() ? List.of() : CauseCheck.assignments(drill)));
    List<Assignment> all = planned.values().stream().flatMap(List::stream).toList();
    BatchProgress progress = new BatchProgress(console, all.size(), "cause", wallNanos);
    try (Threads threads = new Threads(Threads.onePerCpu())) {
      Iterator<CauseCheck> done =
          threads
              .workers()
              .runAll(
                  all.stream()
                      .<Supplier<CauseCheck>>map(each -> () -> check(each, progress))
                      .toList())
              .iterator();
      drills.forEach(
          (file, drill) ->
              results.put(
                  file,
                  new Result(
                      planned.getOrDefault(file, List.of()).stream()
                          .map(each -> done.next())
                          .toList(),
                      obstacle(drill, excuse)
                          .map(why -> List.of("how it plays, because " + why))
                          .orElseGet(() -> omissions(drill)))));
    }
    lessons.forEach((file, lesson) -> results.put(file, playLesson(lesson, excuse)));
    console.clearLive();
  }

  private static Result playLesson(CourseLesson lesson, String excuse) {
    return excuse.isEmpty()
        ? new Result(List.of(), List.of(), LessonCheck.failureOf(lesson, output -> {}))
        : new Result(List.of(), List.of("how it plays, because " + excuse));
  }

  private static CauseCheck check(Assignment assignment, BatchProgress progress) {
    progress.show();
    CauseCheck check = CauseCheck.of(assignment);
    progress.onDone(assignment.drill().name());
    return check;
  }

  /** Why a drill cannot be played. */
  private static Optional<String> obstacle(CourseDrill drill, String excuse) {
    if (!excuse.isEmpty()) {
      return Optional.of(excuse);
    }
    if (!Drills.scoresJudgment(drill.scenario())) {
      return Optional.of("its model is frozen");
    }
    return drill.scenario().commands().isEmpty()
        ? Optional.of("its timeline is empty")
        : Optional.empty();
  }

  private static List<String> omissions(CourseDrill drill) {
    List<String> omissions = new ArrayList<>();
    if (drill.responder().isEmpty()) {
      omissions.add(
          "whether it can be won; add a reference responder, a .sh file of the same name");
    }
    omissions.add(
        Stream.of(
                "other seeds",
                drill.alerting().skipped().isEmpty() ? "" : "skipped rules",
                drill.files().runbooks().isEmpty() ? "" : "whether the runbooks' commands work",
                drill.files().dashboards().isEmpty() ? "" : "the dashboards' queries")
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining("; ")));
    return omissions;
  }

  boolean fails() {
    return results.values().stream().anyMatch(Result::fails);
  }

  /** Empty unless the file is a course drill. */
  Optional<Result> of(Path file) {
    return Optional.ofNullable(results.get(key(file)));
  }

  private static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }
}
