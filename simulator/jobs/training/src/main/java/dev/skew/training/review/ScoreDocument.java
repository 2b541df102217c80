package dev.skew.training.review;

import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** What a trainee reads when a drill ends. Unlike a {@link ReviewDocument}, it needs no replay. */
public final class ScoreDocument {
  private static final String TITLE = "Score";
  private static final int MAX_ERROR_LINES = 3;

  private ScoreDocument() {}

  /** The lead and the scorecard of a drill without a known trainee, followed by further blocks. */
  public static Document of(Score score, Block... further) {
    return of(score, Optional.empty(), further);
  }

  /** The lead and the scorecard, followed by further blocks. */
  public static Document of(Score score, Optional<Lead.NextDrill> next, Block... further) {
    Lead lead = Lead.of(score, next);
    List<Block> blocks = scorecard(score);
    blocks.add(DrillSections.moreAdvice(lead));
    blocks.addAll(List.of(further));
    return new Document(TITLE, lead.opening(), blocks);
  }

  /** The medal, the scorecard and the explanation alone. */
  public static Document withoutAdvice(Score score, List<String> explanation) {
    Opening opening = new Opening();
    opening.result("Result: " + score.result());
    List<Block> blocks = scorecard(score);
    blocks.add(explanation(explanation));
    return new Document(TITLE, opening, blocks);
  }

  /** The paragraphs keep their backticks, because a terminal has no other way to mark a command. */
  public static Section explanation(List<String> paragraphs) {
    return Section.of("What happened", Items.of(paragraphs));
  }

  /** Empty if there is no reference responder with which to compare the trainee. */
  public static Section comparison(List<ShellLine> path, List<ShellLine> reference) {
    return DrillSections.commands(
        "Your commands", reference.isEmpty() ? List.of() : path, reference);
  }

  /** The failed commands, for the author of a script. */
  public static Section failures(PlayedDrill drill) {
    List<PlayedDrill.LineResult> failed =
        drill.answers().stream().filter(each -> each.answer().exitCode() != 0).toList();
    return Section.of(
        "Failed commands",
        Table.of(List.of(), failed, ScoreDocument::failure).unwrapped().alignedRight(0));
  }

  private static Table.Row failure(PlayedDrill.LineResult result) {
    return Table.Row.of(DisplayText.clock(result.typed().atNanos()), result.typed().line())
        .withNotes(result.answer().text().lines().limit(MAX_ERROR_LINES).map(Text::of).toList());
  }

  private static List<Block> scorecard(Score score) {
    List<Block> blocks = new ArrayList<>();
    score.faults().forEach(each -> blocks.add(fault(each)));
    blocks.addAll(
        List.of(
            wholeDrill(score),
            DrillSections.outcome(score),
            DrillSections.remaining(score),
            DrillSections.communication(score),
            DrillSections.stakeholders(score),
            claimsAndHints(score)));
    return blocks;
  }

  private static Section fault(Score.FaultScore scored) {
    HiddenFault fault = scored.fault();
    List<Table.Row> grades =
        List.of(grade("detection", scored.detection()), grade("resolution", scored.resolution()));
    return Section.of(
        DisplayText.clock(fault.startNanos()) + "  " + fault.what().label(),
        Items.of(Items.Style.LINES, List.of(FaultGrammar.inWords(fault.command(), fault.nodes()))),
        new Table(List.of(), grades).unwrapped());
  }

  private static Section wholeDrill(Score score) {
    List<Table.Row> grades = new ArrayList<>();
    score.noFaultDiagnosis().ifPresent(each -> grades.add(grade("diagnosis", each)));
    score.dataLoss().ifPresent(each -> grades.add(grade("data loss", each)));
    score.outcome().ifPresent(each -> grades.add(grade("harm", each.harm().mark())));
    return Section.of("Whole drill", new Table(List.of(), grades).unwrapped());
  }

  /** The cells are padded, so that the grades of all sections line up. */
  private static Table.Row grade(String category, Grade grade) {
    return Table.Row.of(
        Text.of(DrillSections.tone(grade.medal()), "%-6s".formatted(grade.medal().label())),
        Text.of("%-10s".formatted(category)),
        Text.of(grade.evidence()));
  }

  private static Section claimsAndHints(Score score) {
    // A hint comes first, because a claim of the same moment can follow from it.
    SortedMap<Long, List<Table.Row>> byTime = new TreeMap<>();
    LongFunction<List<Table.Row>> at =
        nanos -> byTime.computeIfAbsent(nanos, key -> new ArrayList<>());
    for (Hint each : score.hints()) {
      long nanos = each.request().atNanos();
      at.apply(nanos).add(said(nanos, "hint", each.request().who(), each.text()));
    }
    for (Remark each : score.communication().refusedClaims()) {
      String text = each.text() + " (" + each.refusal() + ")";
      at.apply(each.atNanos()).add(said(each.atNanos(), "refused", each.who(), text));
    }
    for (Score.CheckedClaim each : score.claims()) {
      long nanos = each.claim().atNanos();
      String result = each.isCorrect() ? "correct" : "incorrect";
      at.apply(nanos)
          .add(
              said(nanos, result, each.claim().who(), each.claim().line())
                  .withNotes(List.of(Text.of(each.explanation()))));
    }
    List<Table.Row> rows = byTime.values().stream().flatMap(List::stream).toList();
    return Section.of("Claims and hints", new Table(List.of(), rows).alignedRight(0));
  }

  private static Table.Row said(long atNanos, String kind, String who, String text) {
    return Table.Row.of(DisplayText.clock(atNanos), "%-9s".formatted(kind), who + ": " + text);
  }
}
