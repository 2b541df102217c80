package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.review.Lead;
import java.util.Optional;

/** The output of {@code skew train} before and after a drill. */
record CourseText(Console console) {

  void introduce(String briefing) {
    console.println(briefing);
    for (DrillTool tool : DrillTool.values()) {
      console.printf("  %-13s %s%n", tool.label(), tool.description());
    }
    console.printf("  %-13s %s%n%n", "help", "list the tools; Tab completes commands and names");
    console.println("The clock is running. You will be paged here.");
  }

  /**
   * @param next empty for a generated incident, which belongs to no course
   * @param repeat the command that plays the same incident
   */
  void debrief(Debrief debrief, Optional<Lead.NextDrill> next, String repeat) {
    console.paragraph(
        console.paint(
            Paint.STRONG, "Score: " + ControlCharacters.toSpaces(debrief.drill().title())));
    console.print(CourseDocuments.score(debrief, next));
    console.paragraph("Repeat this incident: " + repeat);
  }
}
