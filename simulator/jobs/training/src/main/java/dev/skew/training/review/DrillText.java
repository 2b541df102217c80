package dev.skew.training.review;

import com.google.errorprone.annotations.FormatMethod;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.drill.Communication;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Writes the score of a drill as text.
 *
 * @param out receives each line
 */
public record DrillText(Consumer<String> out, MedalStyle style) {

  private static final int COLUMN_WIDTH = 48;

  /** Decorates the text that shows a medal, for example with a color. */
  @FunctionalInterface
  public interface MedalStyle {
    MedalStyle PLAIN = (medal, text) -> text;

    String apply(Medal medal, String text);
  }

  /** Prints the overall medal and what to improve, and then the scorecard. */
  public void write(Score score) {
    Opening opening = ReviewText.improvements(score);
    opening.result("Result: " + score.medal().label());
    opening.result(ReviewText.summary(score));
    List<String> lines = opening.lines();
    out.accept(style.apply(score.medal(), lines.get(0)));
    lines.stream().skip(1).forEach(out);
    out.accept("");
    scorecard(score);
  }

  public void explanation(List<String> paragraphs) {
    for (int i = 0; i < paragraphs.size(); i++) {
      out.accept("");
      if (i == 0) {
        out.accept("What happened");
      }
      wrapped(paragraphs.get(i), 2 * COLUMN_WIDTH).forEach(line -> out.accept("  " + line));
    }
  }

  /** Prints a drill's own explanation, and the trainee's commands beside the reference ones. */
  public void debrief(List<String> explanation, List<ShellLine> path, List<ShellLine> reference) {
    explanation(explanation);
    if (reference.isEmpty()) {
      return;
    }
    List<String> left = column("Your commands", path);
    List<String> right = column("Reference responder", reference);
    out.accept("");
    for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
      String first = i < left.size() ? left.get(i) : "";
      String gap = " ".repeat(Math.max(0, COLUMN_WIDTH - first.length()) + 2);
      out.accept((first + gap + (i < right.size() ? right.get(i) : "")).stripTrailing());
    }
  }

  private void communication(Communication told) {
    told.summary().ifPresent(this::paragraph);
    for (Remark each : told.statusUpdates()) {
      line("%10s  %s: %s", DisplayText.clock(each.atNanos()), each.who(), each.text());
      told.feedbackOn(each).forEach(sentence -> indented(sentence, 12));
    }
    if (!told.stakeholderNotes().isEmpty()) {
      paragraph("Stakeholders");
      told.stakeholderNotes().forEach(sentence -> indented(sentence, 2));
    }
  }

  private void indented(String text, int indent) {
    wrapped(text, 2 * COLUMN_WIDTH - indent).forEach(line -> out.accept(" ".repeat(indent) + line));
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
    String rest = text.replaceAll("\\p{Cc}", " ").strip();
    while (rest.length() > width) {
      int space = rest.lastIndexOf(' ', width);
      int end = space > 0 ? space : width;
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    lines.add(rest);
    return lines;
  }

  public void scorecard(Score score) {
    for (Score.FaultScore each : score.faults()) {
      line("%10s  %s", DisplayText.clock(each.fault().startNanos()), each.fault().what().label());
      String nodes = String.join(", ", each.fault().nodes());
      String command = each.fault().command();
      boolean isCourse = score.outcome().flatMap(DrillOutcome::paging).isPresent();
      out.accept(
          "            "
              + (isCourse ? FaultGrammar.inWords(command) : FaultGrammar.describe(command))
              + (nodes.isEmpty() ? "" : "  [" + nodes + "]"));
      mark("detection", each.detection());
      mark("resolution", each.resolution());
      out.accept("");
    }
    score.noFaultDiagnosis().ifPresent(mark -> mark("diagnosis", mark));
    score.dataLoss().ifPresent(mark -> mark("data loss", mark));
    score.outcome().ifPresent(this::outcome);
    communication(score.communication());
    List<Remark> refused = score.communication().refusedClaims();
    if (!score.claims().isEmpty() || !score.hints().isEmpty() || !refused.isEmpty()) {
      paragraph("Claims and hints");
    }
    for (Score.CheckedClaim each : score.claims()) {
      line(
          "%10s  %-9s  %s: %s",
          DisplayText.clock(each.claim().atNanos()),
          each.isCorrect() ? "correct" : "incorrect",
          each.claim().who(),
          each.claim().line());
      if (!each.explanation().isEmpty()) {
        wrapped(each.explanation(), 2 * COLUMN_WIDTH - 12)
            .forEach(part -> line("%10s  %s", "", part));
      }
    }
    for (Remark each : refused) {
      line(
          "%10s  refused    %s: %s (%s)",
          DisplayText.clock(each.atNanos()), each.who(), each.text(), each.refusal());
    }
    for (Hint hint : score.hints()) {
      line(
          "%10s  hint       %s: %s",
          DisplayText.clock(hint.request().atNanos()), hint.request().who(), hint.text());
    }
  }

  private void outcome(DrillOutcome outcome) {
    mark("harm", outcome.harm().mark());
    if (!outcome.figures().isEmpty()) {
      out.accept("");
    }
    outcome.figures().forEach(each -> line("  %-18s  %s", each.label(), each.value()));
    if (!outcome.remaining().isEmpty()) {
      paragraph("Still wrong at the end");
      outcome.remaining().forEach(each -> LineWrap.lines("  - " + each).forEach(out));
    }
  }

  /** Lists the failed commands, for the script's author. */
  public void failures(PlayedDrill drill) {
    List<PlayedDrill.LineResult> failed =
        drill.answers().stream().filter(each -> each.answer().exitCode() != 0).toList();
    if (!failed.isEmpty()) {
      paragraph("Failed commands");
    }
    for (PlayedDrill.LineResult each : failed) {
      line("%10s  %s", DisplayText.clock(each.typed().atNanos()), each.typed().line());
      each.answer().text().lines().limit(3).forEach(line -> out.accept("            " + line));
    }
  }

  private void mark(String what, Grade mark) {
    String medal = style.apply(mark.medal(), "%-6s".formatted(mark.medal().label()));
    line("  %s  %-10s  %s", medal, what, mark.evidence());
  }

  private void paragraph(String firstLine) {
    out.accept("");
    out.accept(firstLine);
  }

  @FormatMethod
  private void line(String format, Object... arguments) {
    out.accept(String.format(Locale.ROOT, format, arguments));
  }
}
