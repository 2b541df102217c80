package dev.skew.serve.agent.author;

import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.report.TuneSummary;
import dev.skew.kernel.text.Opening;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.map.report.FailureText;
import dev.skew.map.report.MapAction;
import dev.skew.map.report.MapText;
import dev.skew.map.report.PreviewText;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A coverage map for an assistant, whose next steps are tools instead of options.
 *
 * @param monitoring the open questions about metrics, targets and receivers
 */
record MapReply(TuneReport report, MapStage until, List<Notes.Question> monitoring) {

  /** What follows the summary. */
  enum View {
    FAULTS,
    GAPS,
    DETAILS;

    /** A line for each fault suits only a few of them. */
    static View usual(MapStage until, List<String> faults) {
      return until == MapStage.LOSSES || !faults.isEmpty() ? FAULTS : GAPS;
    }
  }

  Document document(View view) {
    Opening opening = new Opening();
    TuneSummary.of(report).forEach(opening::result);
    opening.step(nextStep());
    List<Block> blocks =
        switch (view) {
          case FAULTS -> List.of(questions(), faults());
          case GAPS -> List.of(questions(), changes());
          case DETAILS -> details();
        };
    Section doubts = DraftReply.questions("Questions about the monitoring", monitoring);
    return new Document(
        report.title(), opening, Stream.concat(Stream.of(doubts), blocks.stream()).toList());
  }

  private List<Block> details() {
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Paragraph.of(
            "The options below are those of skew tune, which gives this map in the project's directory."));
    blocks.addAll(new TuneDocument(report, true, false).forTerminal().blocks());
    return blocks;
  }

  private Section changes() {
    List<Items.Item> items =
        MapAction.of(map()).stream()
            .filter(each -> each.kind() != MapAction.Kind.ANSWER)
            .map(this::change)
            .toList();
    return Section.of("Changes that close the gaps", new Items(Items.Style.NUMBERED, items));
  }

  private Items.Item change(MapAction action) {
    Stream<Text> failures = action.failures().stream().map(new FailureText(map())::withName);
    return new Items.Item(
        Text.of(action.text()), Stream.concat(failures, action.how(map()).stream()).toList());
  }

  private CoverageMap map() {
    return report.tuning().map().orElseThrow();
  }

  /** The results that the stage is meant to give. */
  private List<FaultResult> wanted() {
    return until == MapStage.LOSSES ? map().totalLosses() : map().results();
  }

  /** A map that ends at an early stage is partial even if it had enough time. */
  private boolean hasTimedOut() {
    return until == MapStage.COMPLETE
        ? report.isPartial()
        : wanted().stream().anyMatch(each -> each.reason() == FaultResult.Reason.NOT_RUN);
  }

  private String nextStep() {
    if (hasTimedOut()) {
      return "The time ran out. Call map again with the same arguments; if no more runs finish, raise seconds.";
    }
    if (until != MapStage.COMPLETE) {
      return "Compare these results with the source, and correct the draft with answer. Then call map with until=complete.";
    }
    if (!monitoring.isEmpty()) {
      return "Look up the questions below, pass the answers to answer, and call map again. Ask the user those that the source cannot settle; until then, the results can be wrong.";
    }
    if (!OpenSetting.of(map()).isEmpty()) {
      return "Look up the settings below, pass them to answer, and call map again.";
    }
    return map().untested().isEmpty()
        ? "No question is open. Tell the user the results."
        : "Alerts that may page were not tested: %s. Find out why with show=details and audit, and tell the user with the results."
            .formatted(MapText.listing(map().untested()));
  }

  private Section questions() {
    List<Items.Item> items = OpenSetting.of(map()).stream().map(MapReply::question).toList();
    return Section.of("Settings to look up", new Items(Items.Style.NUMBERED, items));
  }

  private static Items.Item question(OpenSetting open) {
    SettingName name = open.assumed().name();
    List<String> faults = open.failures().stream().map(Failure::name).toList();
    return new Items.Item(
        Text.of("%s It decides %s.".formatted(name.question(), MapText.listing(faults))),
        List.of(
            Text.of("Look at " + name.aspect().whereToLook() + "."),
            Text.of(
                "Assumed: %s. The value is %s."
                    .formatted(open.assumed().text(), name.aspect().expected()))));
  }

  private Section faults() {
    List<FaultResult> results =
        wanted().stream().sorted(Comparator.comparing(FaultResult::outcome)).toList();
    return Section.of(
        "Faults", Items.of(Items.Style.LINES, results.stream().map(this::line).toList()));
  }

  private String line(FaultResult result) {
    String outcome =
        result.outcome() == FaultResult.Outcome.NOT_TESTED || result.failure().isEmpty()
            ? ""
            : MapText.outcome(result) + "; ";
    boolean mayPage = result.outcome() == FaultResult.Outcome.GAP && !map().untested().isEmpty();
    return "%s: %s%s%s [%s]"
        .formatted(
            result.fault().headline(),
            outcome,
            PreviewText.effect(result),
            mayPage ? "; an untested alert may page" : "",
            result.name());
  }
}
