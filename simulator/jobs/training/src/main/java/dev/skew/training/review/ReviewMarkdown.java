package dev.skew.training.review;

import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.runs.page.MarkdownText;
import java.util.ArrayList;
import java.util.List;

/** Renders a review as Markdown, for a wiki or a pull request. */
public final class ReviewMarkdown {

  private ReviewMarkdown() {}

  public static String of(Review review) {
    StringBuilder text = new StringBuilder();
    text.append("# Debrief of ")
        .append(MarkdownText.escape(review.report().scenario()))
        .append(": ");
    text.append(review.score().medal().label()).append("\n\n");
    text.append(MarkdownText.escape(ReviewText.summary(review.score()))).append('\n');
    list(
        text,
        Opening.HEADING,
        ReviewText.improvements(review.score()).actions().stream()
            .map(Opening.Action::text)
            .toList());
    text.append("\n## Scorecard\n\n");
    row(text, "Category", "Medal", "Evidence");
    row(text, "---", "---", "---");
    for (Score.CategoryGrade each : review.score().earned()) {
      row(text, each.label(), each.mark().medal().label(), each.mark().evidence());
    }
    outcome(text, review);
    paths(text, review);
    if (!review.signals().isEmpty()) {
      text.append("\n## Earliest signals\n\n");
      row(text, "Fault", "Active after", "Alert", "First check");
      row(text, "---", "---", "---", "---");
      for (EarliestSignal each : review.signals()) {
        row(
            text,
            each.fault().what().label(),
            ReviewText.delay(each),
            ReviewText.alert(each),
            each.fault().where());
      }
    }
    if (!review.impacts().isEmpty()) {
      text.append(
          "\n## Impact of operator actions\n\nThe same period simulated again without each action:\n\n");
    }
    for (ActionImpact each : review.impacts()) {
      text.append("- ").append(Units.stopwatch(each.action().atNanos())).append(' ');
      text.append(MarkdownText.code(ReviewText.action(each.action(), review))).append(": ");
      text.append(MarkdownText.escape(String.join("; ", ReviewText.without(each)))).append('\n');
    }
    text.append("\n## Timeline\n\n");
    row(text, "Time", "Source", "Event");
    row(text, "---", "---", "---");
    for (Review.Event each : ReviewText.timeline(review)) {
      row(text, Units.stopwatch(each.atNanos()), each.source().title(), each.text());
    }
    return withFooter(text, review);
  }

  static String withFooter(StringBuilder text, Review review) {
    text.append("\nSeed ").append(review.report().seed()).append(", trace hash `");
    return text.append(review.report().traceHash()).append("`.\n").toString();
  }

  private static void outcome(StringBuilder text, Review review) {
    List<String> figures =
        ReviewText.figures(review.score()).stream()
            .map(each -> each.label() + ": " + each.value())
            .toList();
    list(text, "Outcome", figures);
    list(text, "Communication", ReviewText.communication(review.score()));
    findings(text, review, "What happened");
  }

  /** What is still wrong, and the drill's own account. */
  static void findings(StringBuilder text, Review review, String accountHeading) {
    list(text, "Still wrong at the end", ReviewText.remaining(review.score()));
    if (!review.explanation().isEmpty()) {
      text.append("\n## ").append(accountHeading).append('\n');
    }
    for (String paragraph : review.explanation()) {
      text.append('\n').append(MarkdownText.paragraph(paragraph)).append('\n');
    }
  }

  static void list(StringBuilder text, String heading, List<String> items) {
    if (!items.isEmpty()) {
      text.append("\n## ").append(heading).append("\n\n");
      items.forEach(each -> text.append("- ").append(MarkdownText.escape(each)).append('\n'));
    }
  }

  private static void paths(StringBuilder text, Review review) {
    List<List<ShellLine>> paths =
        review.reference().isEmpty()
            ? List.of(review.path())
            : List.of(review.path(), review.reference());
    int rows = Math.max(review.path().size(), review.reference().size());
    if (rows == 0) {
      return;
    }
    text.append("\n## Commands\n\n| Time | Trainee |");
    text.append(paths.size() == 1 ? "" : " Time | Reference responder |").append('\n');
    text.append("| --- | --- ".repeat(paths.size())).append("|\n");
    for (int i = 0; i < rows; i++) {
      List<String> cells = new ArrayList<>();
      for (List<ShellLine> path : paths) {
        ShellLine step = i < path.size() ? path.get(i) : null;
        cells.add(step == null ? "" : Units.stopwatch(step.atNanos()));
        cells.add(step == null ? "" : ReviewText.participantPrefix(step, path) + step.line());
      }
      row(text, cells.toArray(String[]::new));
    }
  }

  static void row(StringBuilder text, String... cells) {
    for (String cell : cells) {
      text.append("| ").append(MarkdownText.escape(cell)).append(' ');
    }
    text.append("|\n");
  }
}
