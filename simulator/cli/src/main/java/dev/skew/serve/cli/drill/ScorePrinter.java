package dev.skew.serve.cli.drill;

import dev.skew.rehearse.drill.Score;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.LocalJob;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.review.ScoreDocument;

/** Prints scores with the terminal's colors. */
record ScorePrinter(Console console) {

  void print(Score score) {
    print(ScoreDocument.of(score));
  }

  void print(Debrief debrief) {
    print(
        ScoreDocument.of(
            debrief.score(),
            ScoreDocument.explanation(debrief.explanation()),
            ScoreDocument.comparison(debrief.path(), debrief.reference())));
  }

  void print(Document document) {
    TerminalWriter.write(document, LocalJob.printer(console));
  }
}
