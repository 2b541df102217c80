package dev.skew.serve.cli.run;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.rehearse.whatif.EventDifference;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.rehearse.whatif.MeasureDifference.Change;
import dev.skew.rehearse.whatif.RunComparison;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.report.ReportText;
import dev.skew.runs.report.RunOpening;
import dev.skew.runs.report.RunSections;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A comparison of baseline and branch: the verdicts, the changes and their effects. */
final class ForkDocument {

  private static final int MAX_NAMES = 3;
  private static final Comparator<MeasureDifference> LARGEST_FIRST =
      Comparator.comparingDouble(MeasureDifference::relativeSize).reversed();

  /** The tables of all sections share one line of headings, so their widths are fixed. */
  private static final int BASELINE_WIDTH = 12;

  private static final int BRANCH_WIDTH = 11;

  /** Aligns a table that is outside the sections with those inside. */
  private static final String SECTION_INDENT = "  ";

  private ForkDocument() {}

  static Document of(RunComparison comparison) {
    Report base = comparison.base().report();
    Report forked = comparison.forked().report();
    List<Block> blocks = new ArrayList<>(List.of(changes(comparison)));
    if (!comparison.isSame()) {
      blocks.add(headings());
      blocks.add(timeline(comparison));
      blocks.add(section("Alerts", events(comparison.alerts())));
      blocks.add(section("Notifications", events(comparison.notifications())));
      blocks.add(section("Measurements", measures(comparison.measures())));
      blocks.add(section("Expectations", expectations(base.expectations(), forked.expectations())));
      blocks.add(section("Success criteria", criteria(base.criteria(), forked.criteria())));
    }
    blocks.add(RunSections.assumptions(base.assumptions()));
    blocks.add(RunSections.warnings(SampleWarnings.ofBoth(base, forked)));
    return new Document("Fork of " + base.scenario(), opening(comparison), blocks);
  }

  private static Opening opening(RunComparison comparison) {
    Report base = comparison.base().report();
    Report forked = comparison.forked().report();
    Opening opening = new Opening();
    opening.result(
        Paint.STRONG,
        "%s, seed %d, forked at %s"
            .formatted(
                base.scenario(), base.seed(), DisplayText.clock(comparison.fork().atNanos())));
    addVerdict(opening, "baseline   ", base);
    addVerdict(opening, "branch     ", forked);
    addRefusals(opening, comparison.refusals());
    if (comparison.isSame()) {
      opening.result("No difference: the branch is identical to the baseline.");
      opening.step("Try another change, or an earlier --at.");
      return opening;
    }
    List<String> better = changed(comparison, Change.BETTER);
    List<String> worse = changed(comparison, Change.WORSE);
    if (!better.isEmpty() || !worse.isEmpty()) {
      opening.result(
          Paint.STRONG,
          "           "
              + Sentences.count(better.size(), "measure")
              + " better, "
              + worse.size()
              + " worse");
    }
    if (!comparison.canBeBetter()) {
      opening.result("           No measure counts as better: too few requests were served.");
    } else if (!comparison.hasEnoughWrites()) {
      opening.result(
          "           No measure that needs writes counts as better: too few were served.");
    }
    if (!worse.isEmpty()) {
      opening.fix("Weigh what the branch makes worse: " + Listing.of(worse, MAX_NAMES) + ".");
    }
    if (!SampleWarnings.ofBoth(base, forked).isEmpty()) {
      opening.fix(RunOpening.READ_WARNINGS);
    }
    opening.step("This is one seed. Compare others before you rely on a difference.");
    return opening;
  }

  private static void addRefusals(Opening opening, List<RefusedCommand> refusals) {
    for (RefusedCommand each : refusals) {
      opening.result(
          Paint.WORST,
          "refused    in the branch at %s: %s"
              .formatted(DisplayText.clock(each.atNanos()), each.describe()));
    }
    if (!refusals.isEmpty()) {
      opening.fix(
          "The comparison does not show the effect of a refused command. Check its target and time.");
    }
  }

  private static Table changes(RunComparison comparison) {
    Stream<Row> removed =
        comparison.fork().without().stream()
            .map(each -> change(each.atNanos(), "without", each.line()));
    Stream<Row> added =
        comparison.fork().with().stream().map(each -> change(each.atNanos(), "with", each.line()));
    return table(Stream.concat(removed, added));
  }

  private static Row change(long atNanos, String kind, String command) {
    return Row.of(
        Text.of(SECTION_INDENT + "%11s".formatted(DisplayText.clock(atNanos))),
        Text.of("%-7s".formatted(kind)),
        Text.code(command));
  }

  private static Table headings() {
    String baseline = SECTION_INDENT + rightAligned("baseline", BASELINE_WIDTH);
    return table(Stream.of(Row.of(baseline, rightAligned("branch", BRANCH_WIDTH))));
  }

  private static Section timeline(RunComparison comparison) {
    long baseEnd = comparison.base().report().virtualNanos();
    long forkedEnd = comparison.forked().report().virtualNanos();
    Stream<Row> end =
        baseEnd == forkedEnd
            ? Stream.empty()
            : Stream.of(
                row(DisplayText.clock(baseEnd), DisplayText.clock(forkedEnd), "end of the run"));
    return section("Timeline", Stream.concat(events(comparison.timeline()), end));
  }

  private static Stream<Row> events(List<EventDifference> differences) {
    return differences.stream()
        .map(each -> row(clock(each.baseNanos()), clock(each.forkedNanos()), each.description()));
  }

  private static Stream<Row> measures(List<MeasureDifference> differences) {
    return differences.stream()
        .filter(MeasureDifference::isNotable)
        .sorted(Comparator.comparing(MeasureDifference::change).thenComparing(LARGEST_FIRST))
        .map(
            each ->
                row(
                    amount(each.name(), each.base()),
                    amount(each.name(), each.forked()),
                    label(each.change()).then("  " + each.name())));
  }

  /** A step has other results if it happens in only one run, so they are paired by their text. */
  private static Stream<Row> expectations(
      List<ExpectationResult> base, List<ExpectationResult> forked) {
    List<ExpectationResult> unpaired = new ArrayList<>(forked);
    List<Row> rows = new ArrayList<>();
    for (ExpectationResult each : base) {
      Optional<ExpectationResult> other =
          unpaired.stream().filter(it -> it.what().equals(each.what())).findFirst();
      other.ifPresent(unpaired::remove);
      if (each.met() != other.map(ExpectationResult::met).orElse(true)) {
        rows.add(row(label(each.met()), other.map(it -> label(it.met())).orElse("-"), each.what()));
      }
    }
    unpaired.stream()
        .filter(each -> !each.met())
        .forEach(each -> rows.add(row("-", label(false), each.what())));
    return rows.stream();
  }

  private static Stream<Row> criteria(List<Criterion> base, List<Criterion> forked) {
    return IntStream.range(0, base.size())
        .mapToObj(
            i ->
                row(
                    ReportText.status(base.get(i)),
                    ReportText.status(forked.get(i)),
                    base.get(i).title()));
  }

  private static void addVerdict(Opening opening, String label, Report report) {
    boolean passed = report.verdict() == Report.Verdict.PASSED;
    opening.result(
        passed ? Paint.GOOD : Paint.WORST,
        label + ReportText.verdict(report) + ReportText.reasons(report));
  }

  /** The names of the measures with this change, from the largest difference on. */
  private static List<String> changed(RunComparison comparison, Change change) {
    return comparison.measures().stream()
        .filter(each -> each.isNotable() && each.change() == change)
        .sorted(LARGEST_FIRST)
        .map(MeasureDifference::name)
        .toList();
  }

  private static Section section(String title, Stream<Row> rows) {
    return Section.of(title, table(rows));
  }

  private static Table table(Stream<Row> rows) {
    return new Table(List.of(), rows.toList()).unwrapped();
  }

  private static Row row(String base, String forked, String description) {
    return row(base, forked, Text.of(description));
  }

  private static Row row(String base, String forked, Text description) {
    return Row.of(
        Text.of(rightAligned(base, BASELINE_WIDTH)),
        Text.of(rightAligned(forked, BRANCH_WIDTH)),
        description);
  }

  private static String rightAligned(String cell, int width) {
    return " ".repeat(Math.max(0, width - cell.length())) + cell;
  }

  private static Text label(Change change) {
    return switch (change) {
      case WORSE -> Text.of(Tone.BAD, "worse ");
      case BETTER -> Text.of(Tone.GOOD, "better");
      case OTHER -> Text.of("      ");
    };
  }

  private static String label(boolean isMet) {
    return isMet ? "met" : "NOT MET";
  }

  private static String amount(String name, @Nullable Number value) {
    return value == null ? "-" : Sentences.amount(name, value);
  }

  private static String clock(OptionalLong nanos) {
    return nanos.isPresent() ? DisplayText.clock(nanos.getAsLong()) : "-";
  }
}
