package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.DrillTool;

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
   * @param repeat the command that plays the same incident
   */
  void debrief(Debrief debrief, String repeat) {
    console.paragraph(
        console.paint(
            Paint.STRONG, "Score: " + ControlCharacters.toSpaces(debrief.drill().title())));
    console.print(CourseDocuments.score(debrief));
    console.paragraph("Repeat this incident: " + repeat);
  }
}
