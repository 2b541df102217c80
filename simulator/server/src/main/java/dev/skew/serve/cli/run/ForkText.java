package dev.skew.serve.cli.run;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.EventDifference;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.rehearse.whatif.MeasureDifference.Change;
import dev.skew.rehearse.whatif.RunComparison;
import dev.skew.rehearse.whatif.ScheduledAction;
import dev.skew.runs.report.ReportText;
import dev.skew.runs.report.RunOpening;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Prints a comparison of baseline and branch: the verdicts, the changes and their effects. */
record ForkText(Console console) {

  private static final int MAX_NAMES = 3;
  private static final Comparator<MeasureDifference> LARGEST_FIRST =
      Comparator.comparingDouble(MeasureDifference::relativeSize).reversed();

  void write(RunComparison comparison) {
    Report base = comparison.base().report();
    Report forked = comparison.forked().report();
    console.print(opening(comparison));
    changes(comparison);
    if (!comparison.isSame()) {
      console.println();
      row("baseline", "branch", "");
      events("Timeline", comparison.timeline());
      if (base.virtualNanos() != forked.virtualNanos()) {
        row(
            DisplayText.clock(base.virtualNanos()),
            DisplayText.clock(forked.virtualNanos()),
            "end of the run");
      }
      events("Alerts that fired", comparison.alerts());
      events("Notifications", comparison.notifications());
      measures(comparison.measures());
      expectations(base.expectations(), forked.expectations());
      criteria(base.criteria(), forked.criteria());
    }
    Assumptions.lines(base.assumptions()).forEach(console::println);
    SampleWarnings.lines(SampleWarnings.ofBoth(base, forked)).forEach(console::println);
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
    if (!worse.isEmpty()) {
      opening.fix("Weigh what the branch makes worse: " + Listing.of(worse, MAX_NAMES) + ".");
    }
    if (!SampleWarnings.ofBoth(base, forked).isEmpty()) {
      opening.fix(RunOpening.READ_WARNINGS);
    }
    opening.step("This is one seed. Compare others before you rely on a difference.");
    return opening;
  }

  private void changes(RunComparison comparison) {
    console.println();
    for (ScheduledAction action : comparison.fork().without()) {
      console.printf("  %11s  without  %s%n", DisplayText.clock(action.atNanos()), action.line());
    }
    for (TimedCommand command : comparison.fork().with()) {
      console.printf("  %11s  with     %s%n", DisplayText.clock(command.atNanos()), command.line());
    }
  }

  private void events(String title, List<EventDifference> differences) {
    if (!differences.isEmpty()) {
      console.paragraph(title);
      differences.forEach(
          each -> row(clock(each.baseNanos()), clock(each.forkedNanos()), each.description()));
    }
  }

  private void measures(List<MeasureDifference> differences) {
    List<MeasureDifference> notable =
        differences.stream()
            .filter(MeasureDifference::isNotable)
            .sorted(Comparator.comparing(MeasureDifference::change).thenComparing(LARGEST_FIRST))
            .toList();
    if (!notable.isEmpty()) {
      console.paragraph("Measurements");
      notable.forEach(
          each ->
              row(
                  amount(each.name(), each.base()),
                  amount(each.name(), each.forked()),
                  label(each.change()) + "  " + each.name()));
    }
  }

  /** Both lists hold the same expectations, because the runs share a scenario. */
  private void expectations(List<ExpectationResult> base, List<ExpectationResult> forked) {
    int[] changed =
        IntStream.range(0, base.size())
            .filter(i -> base.get(i).met() != forked.get(i).met())
            .toArray();
    if (changed.length > 0) {
      console.paragraph("Expectations");
    }
    for (int i : changed) {
      row(label(base.get(i).met()), label(forked.get(i).met()), base.get(i).what());
    }
  }

  private void criteria(List<Criterion> base, List<Criterion> forked) {
    console.paragraph("Success criteria");
    for (int i = 0; i < base.size(); i++) {
      row(ReportText.status(base.get(i)), ReportText.status(forked.get(i)), base.get(i).title());
    }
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

  private void row(String base, String forked, String description) {
    console.println(String.format("  %12s %12s  %s", base, forked, description).stripTrailing());
  }

  private String label(Change change) {
    return switch (change) {
      case WORSE -> console.paint(Paint.BAD, "worse ");
      case BETTER -> console.paint(Paint.GOOD, "better");
      case OTHER -> "      ";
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
