package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.review.DrillText;

/** Prints scores with the terminal's colors. */
record ScorePrinter(Console console) {

  void print(Score score) {
    text().write(score);
  }

  void print(Debrief debrief) {
    print(debrief.score());
    text().debrief(debrief.explanation(), debrief.path(), debrief.reference());
  }

  String paint(Medal medal, String text) {
    return switch (medal) {
      case NONE -> text;
      case FAIL -> console.paint(Paint.BAD, text);
      case GOLD, SILVER, BRONZE -> console.paint(Paint.GOOD, text);
    };
  }

  private DrillText text() {
    return new DrillText(console::println, this::paint);
  }
}
