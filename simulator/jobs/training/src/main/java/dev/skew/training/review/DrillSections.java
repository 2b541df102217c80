package dev.skew.training.review;

import dev.skew.rehearse.drill.Communication;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.List;

/** The sections that the score, the debrief and the postmortem of a drill share. */
final class DrillSections {
  private DrillSections() {}

  static Tone tone(Medal medal) {
    return switch (medal) {
      case NONE -> Tone.PLAIN;
      case FAIL -> Tone.BAD;
      case GOLD, SILVER, BRONZE -> Tone.GOOD;
    };
  }

  /** The kind of exercise and its times; empty in model 1. */
  static Section outcome(Score score) {
    List<DrillOutcome.Figure> figures =
        score.outcome().map(DrillOutcome::figures).orElse(List.of());
    return Section.of(
        "Outcome",
        Items.of(
            Items.Style.LINES,
            figures.stream().map(each -> each.label() + ": " + each.value()).toList()));
  }

  static Section remaining(Score score) {
    return Section.of("Still wrong at the end", Items.of(ReviewText.remaining(score)));
  }

  static Section moreAdvice(Lead lead) {
    List<Items.Item> items =
        lead.moreAdvice().stream().map(each -> item(each.text(), each.command())).toList();
    return Section.of("More advice", new Items(Items.Style.BULLETS, items));
  }

  /** A sentence, with a command below it if there is one. */
  static Items.Item item(String text, String command) {
    return new Items.Item(
        Text.of(text), command.isEmpty() ? List.of() : List.of(Text.code(command)));
  }

  /** When users were first told, and each status update beside what was true. */
  static Section communication(Score score) {
    Communication told = score.communication();
    List<Items.Item> items = new ArrayList<>();
    told.summary().map(Items.Item::of).ifPresent(items::add);
    for (Remark each : told.statusUpdates()) {
      String update =
          "%s %s: %s".formatted(Units.stopwatch(each.atNanos()), each.who(), each.words());
      items.add(new Items.Item(Text.of(update), Text.all(told.feedbackOn(each))));
    }
    return Section.of("Communication", new Items(Items.Style.BULLETS, items))
        .counting(told.statusUpdates(), "status update")
        .folded();
  }

  static Section stakeholders(Score score) {
    return Section.of("Stakeholders", Items.of(score.communication().stakeholderNotes())).folded();
  }

  /** The drill's own account of the incident. */
  static Section explanation(String title, List<String> paragraphs) {
    return Section.of(
        title, paragraphs.stream().map(each -> new Paragraph(Text.withCodeSpans(each))).toList());
  }

  /** The commands of the trainee, beside those of the reference responder if there are any. */
  static Section commands(String trainee, List<ShellLine> path, List<ShellLine> reference) {
    List<String> columns =
        reference.isEmpty()
            ? List.of("Time", trainee)
            : List.of("Time", trainee, "Time", "Reference responder");
    List<Table.Row> rows = new ArrayList<>();
    for (int i = 0; i < Math.max(path.size(), reference.size()); i++) {
      List<Text> cells = new ArrayList<>(step(path, i));
      if (!reference.isEmpty()) {
        cells.addAll(step(reference, i));
      }
      rows.add(new Table.Row(cells));
    }
    return Section.of("Commands", new Table(columns, rows).sideBySide().alignedRight(0, 2))
        .withGist(path.size() + " typed")
        .untitledInTerminal()
        .folded();
  }

  /** A time and a command, which names the participant only if the path has several. */
  private static List<Text> step(List<ShellLine> path, int index) {
    if (index >= path.size()) {
      return List.of(Text.EMPTY, Text.EMPTY);
    }
    ShellLine step = path.get(index);
    boolean isAlone = path.stream().allMatch(each -> each.who().equals(step.who()));
    return List.of(
        Text.of(Units.stopwatch(step.atNanos())),
        Text.of(isAlone ? "" : step.who() + ": ").then(Text.code(step.line())));
  }
}
