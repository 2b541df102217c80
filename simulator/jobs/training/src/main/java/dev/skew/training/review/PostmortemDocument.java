package dev.skew.training.review;

import dev.skew.kernel.text.Opening;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A postmortem that a team can complete. {@code skew import} reads its Markdown. */
public final class PostmortemDocument {

  private static final List<String> GENERAL_QUESTIONS =
      List.of(
          "What went well, and where were we lucky?",
          "What made the cause hard to see, or the repair hard to make?");

  private record Line(long atNanos, String type, String who, String text, String notes) {}

  private PostmortemDocument() {}

  public static Document of(Postmortem postmortem) {
    Review review = postmortem.review();
    String responders = String.join(", ", postmortem.responders());
    return Document.of(
        "Postmortem of " + review.report().scenario(),
        new Opening(),
        Paragraph.of(
            "This is the blameless record of a drill. Use it to improve the system and the process."
                + " Its clock counts from the start of the drill."),
        Paragraph.onlyIf(!responders.isEmpty(), "Responders: " + responders),
        Section.of("Summary", Items.of(postmortem.summary())),
        DrillSections.remaining(review.score()),
        omissions(review),
        // The account describes a repair that this team may not have made.
        DrillSections.explanation("The cause and its reference repair", review.explanation()),
        Section.of("Timeline", timeline(postmortem)),
        DrillSections.stakeholders(review.score()),
        Section.of("Questions for the review", questions(postmortem)),
        Section.of(
            "Action items",
            Paragraph.of("Add what the team decides to change, each with an owner and a date.")),
        ReviewDocument.footer(review));
  }

  private static Section omissions(Review review) {
    List<Items.Item> items =
        ReviewText.omissions(review.score()).stream()
            .map(each -> DrillSections.item(each.text(), each.command()))
            .toList();
    return Section.of("Steps left out", new Items(Items.Style.BULLETS, items));
  }

  private static Items questions(Postmortem postmortem) {
    Stream<String> specific =
        postmortem.marks().stream().map(each -> each.text() + " " + each.question());
    return Items.of(Stream.concat(specific, GENERAL_QUESTIONS.stream()).toList());
  }

  private static Table timeline(Postmortem postmortem) {
    return Table.of(
        List.of("Elapsed", "Type", "Who", "Event", "Notes"),
        lines(postmortem),
        each ->
            Table.Row.of(
                elapsed(each.atNanos()), each.type(), each.who(), each.text(), each.notes()));
  }

  /** A mark follows the entries that it is about. */
  private static List<Line> lines(Postmortem postmortem) {
    List<Line> all = new ArrayList<>();
    for (Postmortem.Entry each : postmortem.timeline()) {
      all.add(
          new Line(
              each.atNanos(),
              each.kind().label(),
              each.who(),
              each.text(),
              String.join(" ", each.notes())));
    }
    for (Mark each : postmortem.marks()) {
      all.add(new Line(each.toNanos(), each.kind().label(), "", each.text(), ""));
    }
    all.sort(Comparator.comparingLong(Line::atNanos));
    return all;
  }

  /** Formats a duration with hours, because {@code 1:30} could be a time of day. */
  private static String elapsed(long nanos) {
    Duration time = Duration.ofNanos(nanos);
    return String.format(
        Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }
}
