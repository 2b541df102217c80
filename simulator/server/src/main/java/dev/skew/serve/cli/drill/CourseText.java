package dev.skew.serve.cli.drill;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.course.Level;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.Syllabus;
import java.io.PrintStream;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** The output of {@code skew train} before and after a drill. */
record CourseText(Console console, Syllabus course) {

  void introduce(String briefing) {
    console.println(briefing);
    for (DrillTool tool : DrillTool.values()) {
      console.printf("  %-13s %s%n", tool.label(), tool.description());
    }
    console.printf("  %-13s %s%n%n", "help", "list the tools; Tab completes commands and names");
    console.println("The clock is running. You will be paged here.");
  }

  /**
   * @param repeat the command that plays the same incident
   */
  void debrief(Debrief debrief, String repeat) {
    console.paragraph(
        console.paint(Paint.STRONG, "Score: " + Console.printable(debrief.drill().title())));
    new ScorePrinter(console).print(debrief);
    console.paragraph("Repeat this incident: " + repeat);
  }

  void next(Progress progress) {
    console.printf(
        "%s has passed %d of %d drills. Next: %s%n",
        progress.trainee(),
        passed(progress, course.drills()),
        course.drills().size(),
        progress.next(course));
  }

  private static long passed(Progress progress, List<Briefing> drills) {
    Set<String> passed = progress.passed();
    return drills.stream().filter(each -> passed.contains(each.name())).count();
  }

  void progress(Progress progress) {
    int names = course.drills().stream().mapToInt(each -> each.name().length()).max().orElse(1);
    int titles = course.drills().stream().mapToInt(each -> each.title().length()).max().orElse(1);
    String row = "  %-" + names + "s  %-" + titles + "s  %s";
    for (Level level : course.levels()) {
      console.println(
          console.paint(Paint.STRONG, "Level %d: %s".formatted(level.number(), level.title())));
      for (Briefing drill : course.drills(level)) {
        String result = progress.of(drill.name()).map(this::result).orElse("");
        console.println(
            String.format(row, drill.name(), Console.printable(drill.title()), result)
                .stripTrailing());
      }
      console.println();
    }
    next(progress);
  }

  private String result(Progress.Result result) {
    Attempt best = result.best();
    Double seconds = best.timeToResolve();
    return console.paint(best.passes() ? Paint.GOOD : Paint.BAD, best.medal())
        + (seconds == null
            ? ""
            : " in " + DisplayText.shortClock((long) Math.ceil(seconds) * SimTime.SECOND))
        + ", "
        + Sentences.count(result.attempts(), "attempt");
  }

  void overview(List<Progress> trainees) {
    if (trainees.isEmpty()) {
      console.println("No trainee has finished a drill yet.");
      return;
    }
    int width = trainees.stream().mapToInt(each -> each.trainee().length()).reduce(7, Math::max);
    String row = "%-" + width + "s  %-7s  %-7s  %-7s  %-4s  %-8s  %s%n";
    PrintStream table = console.out();
    table.printf(row, "TRAINEE", "LEVEL 1", "LEVEL 2", "LEVEL 3", "GOLD", "ATTEMPTS", "LAST DRILL");
    for (Progress each : trainees) {
      List<Progress.Result> results = each.results();

      table.printf(
          row,
          Console.printable(each.trainee()),
          fraction(each, Level.BASIC),
          fraction(each, Level.INTERMEDIATE),
          fraction(each, Level.ADVANCED),
          results.stream().filter(result -> result.best().medal().equals("gold")).count(),
          results.stream().mapToInt(Progress.Result::attempts).sum(),
          lastDrill(results));
    }
  }

  /** A trainee may have finished only lessons. */
  private static String lastDrill(List<Progress.Result> results) {
    return results.isEmpty()
        ? "none"
        : LocalDate.ofInstant(
                results.get(results.size() - 1).last().ended(), ZoneId.systemDefault())
            .toString();
  }

  private String fraction(Progress progress, Level level) {
    return passed(progress, course.drills(level)) + "/" + course.drills(level).size();
  }
}
