package dev.skew.training.review;

import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.report.RunSections;
import java.util.ArrayList;
import java.util.List;

/** The debrief of a drill as a document. */
public final class ReviewDocument {
  private ReviewDocument() {}

  public static Document of(Review review) {
    Score score = review.score();
    Lead lead = review.lead();
    return Document.of(
        "Debrief of " + review.report().scenario() + ": " + score.medal().label(),
        lead.opening(),
        FaultBars.of(review.signals(), review.report().virtualNanos()),
        scorecard(score),
        DrillSections.outcome(score),
        DrillSections.remaining(score),
        DrillSections.moreAdvice(lead),
        DrillSections.explanation("What happened", review.explanation()),
        DrillSections.communication(score),
        DrillSections.stakeholders(score),
        DrillSections.commands("Trainee", review.path(), review.reference()),
        signals(review),
        impacts(review),
        criteria(review),
        timeline(review),
        footer(review));
  }

  private static Section scorecard(Score score) {
    return Section.of(
        "Scorecard",
        Table.of(List.of("Category", "Medal", "Evidence"), score.earned(), ReviewDocument::grade));
  }

  private static Table.Row grade(Score.CategoryGrade grade) {
    Medal medal = grade.mark().medal();
    return Table.Row.of(
        Text.of(grade.label()),
        Text.of(DrillSections.tone(medal), medal.label()),
        Text.of(grade.mark().evidence()));
  }

  private static Section signals(Review review) {
    Table table =
        Table.of(
            List.of("Fault", "Active after", "Alert", "First check"),
            review.signals(),
            each ->
                Table.Row.of(
                    each.fault().what().label(),
                    ReviewText.delay(each),
                    ReviewText.alert(each),
                    each.fault().where()));
    return Section.of("Earliest signals", table).folded();
  }

  private static Section impacts(Review review) {
    List<Items.Item> items = new ArrayList<>();
    for (ActionImpact each : review.impacts()) {
      Text action =
          Text.of(Units.stopwatch(each.action().atNanos()) + " ")
              .then(Text.code(ReviewText.action(each.action(), review)));
      items.add(new Items.Item(action, Text.all(ReviewText.without(each))));
    }
    String introduction =
        items.isEmpty() ? "" : "The same period simulated again without each action:";
    return Section.of(
            "Impact of operator actions",
            Paragraph.of(introduction),
            new Items(Items.Style.BULLETS, items))
        .counting(items, "action")
        .folded();
  }

  /** They judge a system that is left alone, which says nothing about a trainee of a course. */
  private static Section criteria(Review review) {
    boolean isCourse = Drills.scoresJudgment(review.request().scenario());
    return RunSections.criteria(isCourse ? List.of() : review.report().criteria());
  }

  private static Section timeline(Review review) {
    List<Review.Event> events = ReviewText.timeline(review);
    return Section.of(
            "Timeline", Table.of(List.of("Time", "Source", "Event"), events, ReviewDocument::event))
        .counting(events, "event")
        .folded();
  }

  private static Table.Row event(Review.Event event) {
    Tone tone =
        switch (event.source()) {
          case TRUTH, CLUSTER -> Tone.BAD;
          case ALERT, PAGE -> Tone.WARNING;
          case SAID, DONE -> Tone.PLAIN;
        };
    return Table.Row.of(
        Text.of(Units.stopwatch(event.atNanos())),
        Text.of(tone, event.source().title()),
        Text.of(event.text()));
  }

  static Paragraph footer(Review review) {
    Report run = review.report();
    return new Paragraph(
        Text.of("Seed " + run.seed() + ", trace hash ").then(Text.code(run.traceHash())).then("."));
  }
}
