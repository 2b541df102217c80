package dev.skew.rehearse.review;

import dev.skew.rehearse.drill.Score;

/** A review for a wiki or a pull request. */
public final class ReviewMarkdown {

  private ReviewMarkdown() {}

  public static String of(Review review) {
    StringBuilder text = new StringBuilder();
    text.append("# Debrief of ")
        .append(MarkdownText.escape(review.report().scenario()))
        .append(": ");
    text.append(review.score().medal().label()).append("\n\n");
    text.append(MarkdownText.escape(ReviewWords.summary(review.score())))
        .append("\n\n## Scorecard\n\n");
    row(text, "Category", "Medal", "Evidence");
    row(text, "---", "---", "---");
    for (Score.Earned each : review.score().earned()) {
      row(text, each.label(), each.mark().medal().label(), each.mark().evidence());
    }
    if (!review.signs().isEmpty()) {
      text.append("\n## Earliest signals\n\n");
      row(text, "Fault", "Active after", "Alert", "First check");
      row(text, "---", "---", "---", "---");
      for (Sign each : review.signs()) {
        row(
            text,
            each.fault().what().label(),
            ReviewWords.delay(each),
            ReviewWords.alert(each),
            each.fault().where());
      }
    }
    if (!review.worths().isEmpty()) {
      text.append(
          "\n## Impact of operator actions\n\nOutcome of the drill without each" + " action:\n\n");
    }
    for (Worth each : review.worths()) {
      text.append("- ").append(ReviewWords.clock(each.act().atNanos())).append(' ');
      text.append(MarkdownText.code(each.act().line())).append(": ");
      text.append(MarkdownText.escape(String.join("; ", ReviewWords.without(each)))).append('\n');
    }
    text.append("\n## Timeline\n\n");
    row(text, "Time", "Source", "Event");
    row(text, "---", "---", "---");
    for (Review.Moment each : review.timeline()) {
      row(text, ReviewWords.clock(each.atNanos()), each.source().title(), each.text());
    }
    text.append("\nSeed ").append(review.report().seed()).append(", trace hash `");
    return text.append(review.report().traceHash()).append("`.\n").toString();
  }

  private static void row(StringBuilder text, String... cells) {
    for (String cell : cells) {
      text.append("| ").append(MarkdownText.escape(cell)).append(' ');
    }
    text.append("|\n");
  }
}
