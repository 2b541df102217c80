package dev.skew.serve.agent.author;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.SeedJob;
import dev.skew.runs.SeedReport;
import dev.skew.runs.SeedRequest;
import dev.skew.runs.SeedRequest.Detail;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.report.BriefRun;
import dev.skew.runs.report.OverviewSections;
import dev.skew.serve.agent.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The tools {@code validate} and {@code run}. */
record RunTools(Workspace workspace, LimitedRunner runner, LongSupplier wallNanos) {
  private static final int MAX_NODES = 40;

  List<Tool> tools() {
    return List.of(
        Tool.of(RunTools.class, "validate", arguments -> validate(workspace.read(arguments))),
        Tool.of(RunTools.class, "run", arguments -> run(workspace.read(arguments))));
  }

  private static String validate(Replay replay) {
    Scenario scenario = replay.run().scenario();
    List<String> warnings = new ArrayList<>(replay.warnings());
    warnings.addAll(new NameCheck(replay).beforeRun());
    List<String> nodes =
        scenario.topology().nodes().stream().map(each -> each.id().toString()).toList();
    return "%s is valid.\nNodes: %s\n%s"
        .formatted(scenario.name(), Listing.of(nodes, MAX_NODES), Workspace.warnings(warnings));
  }

  private String run(Replay replay) {
    workspace.keep(null);
    SeedRequest request =
        new SeedRequest(
            replay.run(),
            replay.alerting(),
            replay.hasOwnRules(),
            Set.of(Detail.ALERTS, Detail.OVERVIEW, Detail.HISTORY_WARNINGS));
    EventCounts events = new EventCounts();
    SeedReport result = SeedJob.run(request, events, runner, wallNanos);
    Report report = result.run().report();
    Monitoring monitoring = result.telemetry().orElseThrow();
    workspace.keep(new Workspace.LastRun(replay.text(), report, monitoring, events));
    Scenario scenario = replay.run().scenario();
    OverviewSections sections =
        new OverviewSections(
            report,
            result.overview().orElseThrow(),
            replay.alerting().routingOutsideDrill(scenario));
    List<String> unmatched =
        report.verdict() == Report.Verdict.PASSED
            ? List.of()
            : new NameCheck(replay).afterRun(monitoring);
    List<String> warnings =
        Stream.of(replay.warnings(), unmatched, result.alertWarnings(), result.historyWarnings())
            .flatMap(List::stream)
            .toList();
    return TerminalWriter.text(BriefRun.of(sections))
        + "\nTimes outside the steps count from the start, %s.\n".formatted(scenario.start())
        + (replay.hasOwnRules()
            ? ""
            : "The alerts are Skew's built-in ones; give rules to use yours.\n")
        + Workspace.warnings(warnings);
  }
}
