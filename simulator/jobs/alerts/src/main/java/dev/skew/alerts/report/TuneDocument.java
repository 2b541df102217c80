package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.history.report.HistorySections;
import dev.skew.history.report.ReportedRule;
import dev.skew.kernel.text.Opening;
import dev.skew.map.report.ComponentSections;
import dev.skew.map.report.MapGraph;
import dev.skew.map.report.MapSections;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects and orders the sections of a tuning report for the place where it is read. */
public final class TuneDocument {
  /** A page starts with as many open sections as take this many lines of text. */
  private static final int MAX_OPEN_LINES = 45;

  private final TuneReport report;
  private final Tuning tuning;
  private final boolean isDetailed;
  private final boolean isWritten;
  private final TuneVerdicts verdicts;
  private final TuneOutcomes outcomes;
  private final TuneCaveats caveats;
  private final TuneOpening opening;

  /**
   * Prepares the sections.
   *
   * @param wantsRules whether the user has asked for rules with the recommendations applied, so
   *     that none may be left out. A partial report gives no rules.
   */
  public TuneDocument(TuneReport report, boolean isDetailed, boolean wantsRules) {
    this.report = report;
    this.tuning = report.tuning();
    this.isDetailed = isDetailed;
    this.isWritten = wantsRules && !report.isPartial();
    this.verdicts = new TuneVerdicts(report, isDetailed);
    this.outcomes = new TuneOutcomes(report, verdicts);
    this.caveats = new TuneCaveats(report, verdicts);
    this.opening = new TuneOpening(report, isWritten);
  }

  TuneReport report() {
    return report;
  }

  /** A map is reviewed in short unless the report is detailed. */
  public Document forTerminal() {
    return tuning.map().isPresent() && !isDetailed
        ? document(report.title(), opening.withTitle(), shortReview(/* hasRest= */ false))
        : withEvidence(isDetailed);
  }

  /** For the log of a CI job, whose reader cannot ask for more. */
  Document forLog() {
    return withEvidence(/* hasRest= */ true);
  }

  private Document document(String title, Opening start, List<Block> blocks) {
    return report.filesUsed().addTo(new Document(title, start, blocks));
  }

  private Document withEvidence(boolean hasRest) {
    List<Block> blocks = new ArrayList<>(opening.review());
    if (hasRest) {
      blocks.add(opening.rest());
    }
    blocks.add(opening.next(hasRest));
    blocks.addAll(answer(/* isBrief= */ false));
    blocks.addAll(TuneMatrix.withLegend(report.matrices(isDetailed)));
    blocks.addAll(evidence(map().map(MapSections::all)));
    return document(report.title(), opening.withTitle(), blocks);
  }

  /** The report for a pull request: the answer, and the main evidence folded. */
  Document forComment() {
    boolean hasMap = tuning.map().isPresent();
    List<Block> blocks =
        new ArrayList<>(hasMap ? shortReview(/* hasRest= */ true) : answer(/* isBrief= */ true));
    List<Section> folded = new ArrayList<>(List.of(opening.rest()));
    if (hasMap) {
      folded.addAll(answer(/* isBrief= */ true));
    }
    folded.addAll(briefEvidence());
    List<Block> open = List.copyOf(blocks);
    folded.stream().filter(each -> !open.contains(each)).forEach(each -> blocks.add(each.folded()));
    return document("Alert rules: " + report.title(), opening.opening(), blocks);
  }

  /** The first tasks of a map, the answers to what the user has asked, and what qualifies them. */
  private List<Block> shortReview(boolean hasRest) {
    MapSections map = map().orElseThrow();
    List<Block> blocks = new ArrayList<>(opening.review());
    blocks.addAll(List.of(mapChanges(), verdicts.requirements(/* isBrief= */ hasRest)));
    if (!tuning.isPartial()) {
      blocks.add(verdicts.differences());
      if (tuning.history().isPresent()) {
        blocks.add(verdicts.verdicts());
      }
      if (isWritten || tuning.history().isPresent()) {
        blocks.add(recommendations());
      }
      history().map(HistorySections::tables).ifPresent(blocks::addAll);
      blocks.add(caveats.undelivered());
    }
    blocks.add(caveats.lintFindings());
    blocks.add(caveats.ofShortReview(map));
    blocks.add(opening.next(hasRest));
    return blocks;
  }

  /**
   * The report for a browser: every detail and figure, folded except for the start of the answer.
   */
  Document forPage() {
    if (!isDetailed) {
      return new TuneDocument(report, /* isDetailed= */ true, isWritten).forPage();
    }
    List<Block> blocks = new ArrayList<>();
    tuning.map().map(MapGraph::section).ifPresent(blocks::add);
    blocks.addAll(opening.review());
    blocks.addAll(List.of(opening.next(/* hasRest= */ true), opening.rest().folded()));
    List<Section> answer = answer(/* isBrief= */ false);
    blocks.addAll(tuning.map().isPresent() ? foldedExceptAsked(answer) : foldedAfterStart(answer));
    history().map(HistorySections::charts).ifPresent(blocks::add);
    pageDetails().forEach(each -> blocks.add(each.folded()));
    blocks.add(Paragraph.of(Tone.FAINT, "Brackets show 95 % confidence intervals."));
    return document(report.title(), opening.opening(), blocks);
  }

  /** The review stands for the answer of a map, except for a comparison and requirements. */
  private List<Section> foldedExceptAsked(List<Section> sections) {
    List<Section> asked = List.of(mapChanges(), verdicts.requirements(/* isBrief= */ false));
    return sections.stream().map(each -> asked.contains(each) ? each : each.folded()).toList();
  }

  private static List<Section> foldedAfterStart(List<Section> sections) {
    List<Section> shown = new ArrayList<>();
    long lines = 0;
    for (Section each : sections) {
      lines += Printer.plainText(printer -> TerminalWriter.write(each, printer)).lines().count();
      shown.add(lines <= MAX_OPEN_LINES ? each : each.folded());
    }
    return shown;
  }

  private List<Section> pageDetails() {
    List<Section> all = new ArrayList<>();
    tuning.map().ifPresent(each -> all.add(new ComponentSections(each, report.commands()).all()));
    all.add(TuneMatrix.section(report.matrices(isDetailed)));
    all.addAll(evidence(Optional.empty()));
    all.add(FrontPlot.section(tuning.rules()));
    report.plan().map(PlanSections::scenarios).ifPresent(all::add);
    return all;
  }

  /** The findings and verdicts, and what to do about them. */
  private List<Section> answer(boolean isBrief) {
    List<Section> all = new ArrayList<>();
    report.wiring().map(each -> each.section(isDetailed)).ifPresent(all::add);
    if (tuning.map().isPresent()) {
      all.add(mapChanges());
      all.addAll(map().orElseThrow().findings());
    }
    if (tuning.isPartial()) {
      all.add(verdicts.requirements(isBrief));
      return all;
    }
    all.addAll(
        List.of(verdicts.differences(), verdicts.verdicts(), verdicts.requirements(isBrief)));
    all.add(recommendations());
    history().map(HistorySections::tables).ifPresent(all::addAll);
    all.add(verdicts.bindings());
    return all;
  }

  private Section mapChanges() {
    return map().orElseThrow().changes(tuning.mapChanges().orElse(List.of()));
  }

  private Section recommendations() {
    return TuneRecommendations.of(report, isDetailed || isWritten);
  }

  private List<Section> evidence(Optional<Section> mapTable) {
    if (tuning.isPartial()) {
      return partialEvidence();
    }
    if (tuning.map().isPresent() && !isDetailed) {
      return List.of(
          caveats.undelivered(),
          caveats.untested(),
          caveats.lintFindings(),
          map().orElseThrow().skipped(),
          caveats.briefNotes());
    }
    List<Section> all = new ArrayList<>(List.of(outcomes.groups(), outcomes.gaps()));
    mapTable.ifPresent(all::add);
    map().map(MapSections::skipped).ifPresent(all::add);
    boolean hasStatistics = isDetailed || report.plan().isEmpty();
    if (hasStatistics) {
      all.addAll(statistics());
    }
    all.addAll(
        List.of(
            outcomes.noise(), caveats.undelivered(), caveats.untested(), caveats.lintFindings()));
    if (hasStatistics) {
      tuning.against().ifPresent(old -> all.add(TuneStatistics.comparison(tuning.overall(), old)));
    }
    all.addAll(List.of(verdicts.names(), caveats.notes()));
    return all;
  }

  private List<Section> statistics() {
    List<Section> all = new ArrayList<>();
    if (tuning.map().isEmpty()) {
      if (tuning.history().isEmpty() || tuning.runs() > 0) {
        report.plan().map(PlanSections::faults).ifPresent(all::add);
      }
      all.add(TuneStatistics.faults(report));
    }
    if (isDetailed) {
      all.add(TuneStatistics.rules(report.evaluated()));
    }
    if (tuning.runs() > 0) {
      all.add(TuneStatistics.receivers(tuning));
    }
    return all;
  }

  private List<Section> briefEvidence() {
    if (tuning.isPartial()) {
      return partialEvidence();
    }
    List<Section> all = new ArrayList<>(List.of(outcomes.groups(), outcomes.gaps()));
    map().ifPresent(each -> all.addAll(List.of(each.all(), each.skipped())));
    all.addAll(List.of(outcomes.noise(), caveats.undelivered(), caveats.untested()));
    return all;
  }

  /** Statistics on some of the runs would mislead, so a partial report has none. */
  private List<Section> partialEvidence() {
    return List.of(map().orElseThrow().skipped(), caveats.lintFindings(), caveats.briefNotes());
  }

  private Optional<MapSections> map() {
    boolean hasUntested = !report.untested().isEmpty();
    List<String> unscraped = report.scrapes().unscraped();
    return tuning
        .map()
        .map(each -> new MapSections(each, isDetailed, report.isRouted(), hasUntested, unscraped));
  }

  private Optional<HistorySections> history() {
    return tuning
        .history()
        .map(
            study ->
                new HistorySections(
                    study, tuning.rules().stream().map(this::reported).toList(), isDetailed));
  }

  private ReportedRule reported(RuleTuning rule) {
    return new ReportedRule(
        rule.name(),
        verdicts.name(rule),
        rule.rule(),
        rule.history().orElseThrow(),
        rule.verdict().kind(),
        rule.advice().map(each -> each.variant().rule()));
  }
}
