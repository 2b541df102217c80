package dev.skew.serve.cli.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.List;

/** Prints a drill's score as text. */
public record DrillText(Console console) {

  private static final int COLUMN_WIDTH = 48;

  void write(PlayedDrill drill, Score score, List<ShellLine> reference) {
    Report report = drill.report();
    scorecard(score);
    failures(drill);
    debrief(drill.request().scenario().debrief(report.seed()), drill.path(), reference);
    console.paragraph(painted(score.medal().label()));
    console.printf(
        "%s, seed %d, trace hash %s%n", report.scenario(), report.seed(), report.traceHash());
  }

  /** Prints a score and its overall medal. */
  public void write(Score score) {
    scorecard(score);
    console.paragraph(painted(score.medal().label()));
  }

  /** Prints a drill's own explanation, and the trainee's commands beside the reference ones. */
  public void debrief(List<String> explanation, List<ShellLine> path, List<ShellLine> reference) {
    if (!explanation.isEmpty()) {
      console.printf("%nWhat happened");
    }
    for (String paragraph : explanation) {
      console.println();
      wrapped(paragraph, 2 * COLUMN_WIDTH).forEach(line -> console.println("  " + line));
    }
    if (reference.isEmpty()) {
      return;
    }
    List<String> left = column("Your commands", path);
    List<String> right = column("Reference responder", reference);
    console.println();
    for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
      String first = i < left.size() ? left.get(i) : "";
      String gap = " ".repeat(Math.max(0, COLUMN_WIDTH - first.length()) + 2);
      console.println((first + gap + (i < right.size() ? right.get(i) : "")).stripTrailing());
    }
  }

  private static List<String> column(String title, List<ShellLine> path) {
    List<String> lines = new ArrayList<>(List.of(title));
    for (ShellLine step : path) {
      long seconds = step.atNanos() / SimTime.SECOND;
      String time = "%4d:%02d  ".formatted(seconds / 60, seconds % 60);
      for (String part : wrapped(step.line(), COLUMN_WIDTH - time.length())) {
        lines.add(time + part);
        time = " ".repeat(time.length());
      }
    }
    return lines;
  }

  /** Breaks at spaces where it can. Control characters become spaces. */
  private static List<String> wrapped(String text, int width) {
    List<String> lines = new ArrayList<>();
    String rest = Console.printable(text).strip();
    while (rest.length() > width) {
      int space = rest.lastIndexOf(' ', width);
      int end = space > 0 ? space : width;
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    lines.add(rest);
    return lines;
  }

  void scorecard(Score score) {
    for (Score.FaultScore each : score.faults()) {
      console.printf(
          "%10s  %s%n", DisplayText.clock(each.fault().startNanos()), each.fault().what().label());
      String nodes = String.join(", ", each.fault().nodes());
      String command = each.fault().command();
      boolean isCourse = score.outcome().flatMap(DrillOutcome::paging).isPresent();
      console.println(
          "            "
              + (isCourse ? FaultGrammar.inWords(command) : FaultGrammar.describe(command))
              + (nodes.isEmpty() ? "" : "  [" + nodes + "]"));
      mark("detection", each.detection());
      mark("resolution", each.resolution());
      console.println();
    }
    score.noFaultDiagnosis().ifPresent(mark -> mark("diagnosis", mark));
    score.dataLoss().ifPresent(mark -> mark("data loss", mark));
    score.outcome().ifPresent(this::outcome);
    score.communication().summary().ifPresent(console::paragraph);
    for (Remark each : score.communication().statusUpdates()) {
      console.printf("%10s  %s: %s%n", DisplayText.clock(each.atNanos()), each.who(), each.text());
    }
    List<Remark> refused = score.communication().refusedClaims();
    if (!score.claims().isEmpty() || !score.hints().isEmpty() || !refused.isEmpty()) {
      console.paragraph("Claims and hints");
    }
    for (Score.CheckedClaim each : score.claims()) {
      console.printf(
          "%10s  %-9s  %s: %s%n",
          DisplayText.clock(each.claim().atNanos()),
          each.isCorrect() ? "correct" : "incorrect",
          each.claim().who(),
          each.claim().line());
    }
    for (Remark each : refused) {
      console.printf(
          "%10s  refused    %s: %s (%s)%n",
          DisplayText.clock(each.atNanos()), each.who(), each.text(), each.refusal());
    }
    for (Hint hint : score.hints()) {
      console.printf(
          "%10s  hint       %s: %s%n",
          DisplayText.clock(hint.request().atNanos()), hint.request().who(), hint.text());
    }
  }

  private void outcome(DrillOutcome outcome) {
    mark("harm", outcome.harm().mark());
    if (!outcome.figures().isEmpty()) {
      console.println();
    }
    outcome.figures().forEach(each -> console.printf("  %-18s  %s%n", each.label(), each.value()));
    if (!outcome.remaining().isEmpty()) {
      console.paragraph("Still wrong at the end");
      outcome.remaining().forEach(each -> console.println("  - " + each));
    }
  }

  /** Lists the failed commands, for the script's author. */
  private void failures(PlayedDrill drill) {
    List<PlayedDrill.LineResult> failed =
        drill.answers().stream().filter(each -> each.answer().exitCode() != 0).toList();
    if (!failed.isEmpty()) {
      console.paragraph("Failed commands");
    }
    for (PlayedDrill.LineResult each : failed) {
      console.printf("%10s  %s%n", DisplayText.clock(each.typed().atNanos()), each.typed().line());
      each.answer().text().lines().limit(3).forEach(line -> console.println("            " + line));
    }
  }

  private void mark(String what, Grade mark) {
    String medal = painted("%-6s".formatted(mark.medal().label()));
    console.printf("  %s  %-10s  %s%n", medal, what, mark.evidence());
  }

  String painted(String medal) {
    if (medal.startsWith(Medal.NONE.label())) {
      return medal;
    }
    return console.paint(medal.startsWith(Medal.FAIL.label()) ? Paint.BAD : Paint.GOOD, medal);
  }
}
