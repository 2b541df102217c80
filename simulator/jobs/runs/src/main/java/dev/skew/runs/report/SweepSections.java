package dev.skew.runs.report;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.result.SweepSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The details of a sweep, which follow the lines of its runs. */
public record SweepSections(SweepSummary sweep) {

  public List<Section> all() {
    List<Section> sections = new ArrayList<>();
    sweep
        .firstFailingSeed()
        .ifPresent(
            seed ->
                sections.add(
                    RunSections.expectations("Failures of seed " + seed, sweep.firstFailures())));
    sections.add(totals());
    List<Items.Item> refusals = sweep.refusals().stream().map(SweepSections::refusal).toList();
    sections.add(Section.of("Refused commands", new Items(Items.Style.LINES, refusals)));
    sections.add(RunSections.assumptions(sweep.assumptions()));
    sections.add(RunSections.warnings(sweep.warnings()));
    return sections;
  }

  private Section totals() {
    List<Items.Item> items = new ArrayList<>();
    sweep.someSeedHits().forEach((expectation, runs) -> items.add(hits(expectation, runs)));
    sweep.criteria().forEach(each -> items.add(counts(each)));
    return Section.of("Over all runs", new Items(Items.Style.LINES, items));
  }

  private static Items.Item hits(String expectation, int runs) {
    boolean isMet = runs > 0;
    Text status = RunSections.status("met", isMet, !isMet);
    return new Items.Item(
        status.then(" in " + Sentences.count(runs, "run") + ": " + expectation), List.of());
  }

  private static Items.Item counts(SweepSummary.CriterionCounts criterion) {
    return Items.Item.of(
        String.format(
            Locale.ROOT,
            "%s: met in %,d, not met in %,d, not applicable in %,d",
            criterion.title(),
            criterion.count(Judgement.MET),
            criterion.count(Judgement.NOT_MET),
            criterion.count(Judgement.NOT_APPLICABLE)));
  }

  private static Items.Item refusal(SweepSummary.RefusalCount refusal) {
    String detail =
        "%s in %s, first with seed %s: %s"
            .formatted(
                refusal.first().invalid() ? "invalid" : "refused",
                Sentences.count(refusal.runs(), "run"),
                refusal.firstSeed(),
                refusal.first().reason());
    return new Items.Item(Text.code(refusal.first().command()), List.of(Text.of(detail)));
  }
}
