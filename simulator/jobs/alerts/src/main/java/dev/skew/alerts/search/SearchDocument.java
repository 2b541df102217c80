package dev.skew.alerts.search;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Code;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.report.RunSections;
import dev.skew.runs.result.DisplayText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes each finding of a search with its faults, timeline and scenario.
 *
 * @param isVerbose whether to list the coverage of each fault
 */
public record SearchDocument(int requestedRuns, Replay replay, boolean isVerbose) {

  /**
   * How the reader runs a finding again.
   *
   * @param directory holds the scenario files; empty to print the scenarios
   * @param options select the same alert rules, each with a leading space
   */
  public record Replay(String program, Optional<Path> directory, String options) {

    private String command(Path file, long seed) {
      return "%s run %s --seed %d%s"
          .formatted(program, DisplayText.quoted(file.toString()), seed, options);
    }
  }

  private static final Limit TIMELINE = new Limit(24);
  private static final int MAX_NAMES = 3;
  private static final String EVERY_FAULT_NEEDED =
      "With this seed, the violation needs each of these faults. An early one may only shift the"
          + " timing, and be no part of the cause.";

  public Document of(SearchResult result) {
    List<Block> blocks = new ArrayList<>();
    for (int i = 0; i < result.findings().size(); i++) {
      Finding each = result.findings().get(i);
      blocks.add(finding(i + 1, each, result));
      // Outside the section, because a shell does not find the end of an indented here-document.
      blocks.add(commands(each));
    }
    blocks.add(
        Section.of(
            "Alerts that fire with no fault (not counted as pages):",
            Paragraph.of(String.join(", ", result.noise()))));
    blocks.add(Section.of("Alerts not tested in this scenario:", reasons(result.blind())));
    blocks.addAll(CoverageSections.of(result, isVerbose));
    return new Document("Search in " + result.scenario(), opening(result), blocks);
  }

  private Opening opening(SearchResult result) {
    Opening opening = new Opening();
    List<Exposure.Gap> gaps = result.exposure().gaps();
    if (result.passed() && !gaps.isEmpty()) {
      opening.result(summary(result) + ", but the search is incomplete");
    } else {
      opening.result(result.passed() ? Paint.GOOD : Paint.BAD, summary(result));
    }
    if (!result.failure().isEmpty()) {
      opening.result(Paint.WORST, "FAILED: " + result.failure());
    }
    gaps.forEach(gap -> opening.result(Paint.STRONG, gap.text()));
    result.warnings().forEach(warning -> opening.result("warning: " + warning));
    for (int i = 0; i < result.findings().size(); i++) {
      opening.fix(advice(i + 1, result.findings().get(i)));
    }
    gaps.forEach(gap -> opening.step(gap.advice()));
    if (!result.noise().isEmpty()) {
      opening.fix(
          "Check why these fire without a fault: " + Listing.of(result.noise(), MAX_NAMES) + ".");
    }
    if (!result.blind().isEmpty()) {
      opening.fix(
          "See below why this scenario cannot test "
              + Sentences.count(result.blind().size(), "alert")
              + ".");
    }
    if (result.passed() && !opening.hasActions()) {
      opening.step(
          "Nothing to fix in these runs. To try other faults, raise --runs or change --seed.");
    }
    return opening;
  }

  private static String advice(int number, Finding finding) {
    String name = "finding %d (%s)".formatted(number, finding.title());
    return finding
        .story()
        .flatMap(FindingStory::update)
        .map(update -> "Prevent the lost update of %s. %s".formatted(name, update.remedy()))
        .orElseGet(
            () ->
                "Replay %s with its command below. %s"
                    .formatted(name, finding.violation().statement()));
  }

  private String summary(SearchResult result) {
    boolean isPartial = result.runs() < requestedRuns;
    String runs =
        isPartial
            ? String.format(Locale.ROOT, "%,d of %,d runs", result.runs(), requestedRuns)
            : Sentences.count(result.runs(), "run");
    String found =
        result.findings().isEmpty()
            ? "no violations found" + (isPartial ? " so far" : "")
            : Sentences.count(result.findings().size(), "finding")
                + " from "
                + Sentences.count(result.failedRuns(), "failing run");
    return runs + " of " + result.scenario() + ": " + found;
  }

  private static Section finding(int number, Finding finding, SearchResult result) {
    String title =
        "%d. %s  (%s%s)"
            .formatted(
                number,
                finding.title(),
                Sentences.count(finding.runs(), "run"),
                finding.isMinimal() ? "" : ", not fully shrunk");
    List<Block> blocks = new ArrayList<>();
    blocks.add(Paragraph.of(finding.violation().statement()));
    blocks.add(timeline(finding.story().map(FindingStory::events).orElse(finding.timeline())));
    if (finding.needsEveryFault() && finding.faults().size() > 1) {
      blocks.add(Section.of("Faults", Paragraph.of(EVERY_FAULT_NEEDED)).untitledInTerminal());
    }
    finding.story().map(StorySections::of).ifPresent(blocks::addAll);
    blocks.add(silentAlerts(finding, result));
    return Section.of(title, blocks);
  }

  private static Section timeline(List<TimelineEntry> entries) {
    Table table =
        Table.of(
            List.of(),
            TIMELINE.shown(entries),
            each -> Row.of(Text.of(DisplayText.clock(each.atNanos())), RunSections.marked(each)));
    return Section.of("Timeline", table.unwrapped().alignedRight(0))
        .then(TIMELINE.remainder(entries, hidden -> "... and " + hidden + " more"))
        .untitledInTerminal();
  }

  private static Section silentAlerts(Finding finding, SearchResult result) {
    Set<String> untested =
        result.blind().stream().map(SilentAlert::name).collect(Collectors.toUnmodifiableSet());
    List<SilentAlert> tested =
        finding.silent().stream().filter(each -> !untested.contains(each.name())).toList();
    boolean anyFired =
        tested.stream().anyMatch(each -> each.cause() == SilentAlert.Cause.UNDELIVERED);
    return Section.of(
        "Paging alerts that did not " + (anyFired ? "reach anyone:" : "fire:"),
        reasons(tested.isEmpty() ? finding.silent() : tested));
  }

  /** Commands that can be pasted into a shell. */
  private Code commands(Finding finding) {
    Path file = Path.of(finding.name() + ".yaml");
    if (replay.directory().isPresent()) {
      return Code.of("sh", replay.command(replay.directory().get().resolve(file), finding.seed()));
    }
    List<String> lines = new ArrayList<>(List.of("cat > " + file + " <<'END'"));
    finding.scenario().lines().forEach(lines::add);
    lines.add("END");
    lines.add(replay.command(file, finding.seed()));
    return new Code("sh", lines);
  }

  private static List<Paragraph> reasons(List<SilentAlert> alerts) {
    return Paragraph.all(alerts.stream().map(each -> each.name() + ": " + each.reason()));
  }
}
