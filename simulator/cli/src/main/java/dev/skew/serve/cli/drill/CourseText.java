package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.LocalJob;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.Syllabus;
import java.util.List;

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
        console.paint(
            Paint.STRONG, "Score: " + ControlCharacters.toSpaces(debrief.drill().title())));
    new ScorePrinter(console).print(debrief);
    console.paragraph("Repeat this incident: " + repeat);
  }

  void next(Progress progress) {
    TerminalWriter.write(new CourseDocuments(course).next(progress), LocalJob.printer(console));
  }

  void progress(Progress progress) {
    TerminalWriter.write(new CourseDocuments(course).progress(progress), LocalJob.printer(console));
  }

  void overview(List<Progress> trainees) {
    TerminalWriter.write(new CourseDocuments(course).overview(trainees), LocalJob.printer(console));
  }
}
