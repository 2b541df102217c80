package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scene.SceneNode;
import dev.skew.rehearse.simulation.DataLoss;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.report.InjectedFault;
import dev.skew.runs.report.OverviewSections;
import dev.skew.runs.report.RunAccount;
import dev.skew.runs.report.RunEffects;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.report.RunStory;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.ScenarioTitle;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.course.RelatedLessons;
import dev.skew.training.lesson.Lesson;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints that say what a run does to its users: over time, and as a summary at its end. */
public record SummaryEndpoints(Course course) {

  private static final int MAX_CHANGES = 50;

  public List<Endpoint> all() {
    return List.of(
        Access.ON_CALL.get("/api/sandboxes/{id}/effects", SummaryEndpoints::effects),
        Access.ON_CALL.get("/api/sandboxes/{id}/summary", this::summary));
  }

  /** The effects at one time, with the server whose clock is furthest from the true time. */
  private record Moment(RunEffects.Sample sample, Optional<SceneNode> worstClock) {}

  /** The start or the end of a fault or an operator action, in words. */
  private record Change(long atNanos, String text) {}

  private record Effects(List<Moment> moments, List<Change> changes) {}

  private static CompletionStage<HttpResponse> effects(Call call) {
    return call.query(run -> effectsOf(call, run))
        .thenApply(effects -> Bodies.json(json -> write(json, effects)));
  }

  private static Effects effectsOf(Call call, SandboxRun run) {
    requireInsight(call, run);
    return new Effects(
        run.effects().until(run.nowNanos()).stream()
            .map(sample -> new Moment(sample, worstClock(run, sample.atNanos())))
            .toList(),
        run.effects().overview().faults().stream()
            .flatMap(SummaryEndpoints::changesOf)
            .distinct()
            .sorted(Comparator.comparingLong(Change::atNanos))
            .limit(MAX_CHANGES)
            .toList());
  }

  /** Without its end, a chart would seem to credit the next change with the recovery. */
  private static Stream<Change> changesOf(InjectedFault fault) {
    Stream<Change> end =
        fault.endNanos().stream()
            .filter(atNanos -> atNanos > fault.startNanos())
            .mapToObj(atNanos -> new Change(atNanos, "Ended: " + fault.inWords()));
    return Stream.concat(Stream.of(new Change(fault.startNanos(), fault.inWords())), end);
  }

  private static Optional<SceneNode> worstClock(SandboxRun run, long atNanos) {
    return run.scenes().at(atNanos).nodes().stream()
        .max(Comparator.comparingLong(node -> Math.abs(node.clockOffsetNanos())));
  }

  /** Lost writes and the true time are known to the simulation, and not to on-call. */
  private static void requireInsight(Call call, SandboxRun run) {
    if (!call.isTrainer() && !run.isOver()) {
      throw HttpProblem.forbidden("only the trainer can see this before the run ends");
    }
  }

  private static void write(JsonObject json, Effects effects) {
    json.putObjects("samples", effects.moments(), SummaryEndpoints::writeMoment)
        .putObjects(
            "changes",
            effects.changes(),
            (out, each) -> out.putSeconds("at", each.atNanos()).put("text", each.text()));
  }

  private static void writeMoment(JsonObject json, Moment moment) {
    RunEffects.Sample sample = moment.sample();
    json.putSeconds("at", sample.atNanos());
    sample.failedShare().ifPresent(share -> json.putRounded("failedShare", share));
    sample.lostWrites().ifPresent(count -> json.put("lostWrites", count));
    moment
        .worstClock()
        .ifPresent(
            node ->
                json.putObject("clock")
                    .put("node", node.id().name())
                    .putSeconds("offsetSeconds", node.clockOffsetNanos()));
  }

  /**
   * The end of a run.
   *
   * @param takeaway empty unless the run has gone as the author of its scenario expects
   */
  private record Summary(
      String title,
      RunAccount account,
      String takeaway,
      long lostWrites,
      long lostUpdates,
      Optional<Lesson> lesson) {}

  private CompletionStage<HttpResponse> summary(Call call) {
    return call.query(run -> summaryOf(call, run))
        .thenApply(summary -> Bodies.json(json -> write(json, summary)));
  }

  private Summary summaryOf(Call call, SandboxRun run) {
    requireInsight(call, run);
    Report report =
        run.report()
            .orElseThrow(() -> HttpProblem.conflict("the run has not ended; let it run on"));
    Scenario scenario = run.request().scenario();
    RunOverview overview = run.effects().overview();
    Optional<DataLoss> loss = DataLoss.of(report);
    boolean isAsWritten =
        report.verdict() == Report.Verdict.PASSED
            && run.commandCount() == 0
            && call.sandbox().plan().omission().equals(SandboxDefinition.Omission.NONE);
    return new Summary(
        ScenarioTitle.of(scenario),
        new RunStory(new OverviewSections(report, overview, run.routing())).account(),
        isAsWritten ? scenario.teaches() : "",
        loss.map(DataLoss::lost).orElse(0L),
        loss.map(each -> each.updates().lost()).orElse(0L),
        new RelatedLessons(course).find(overview.faultClasses(), loss).map(CourseLesson::lesson));
  }

  private static void write(JsonObject json, Summary summary) {
    RunAccount account = summary.account();
    json.put("title", summary.title())
        .put("headline", account.headline().text())
        .put("harmed", account.headline().isHarm())
        .putUnlessEmpty("takeaway", summary.takeaway())
        .put("lostWrites", summary.lostWrites())
        .put("lostUpdates", summary.lostUpdates())
        .put("losses", JsonObject.of(account.losses(), SummaryEndpoints::writePart))
        .put("events", JsonObject.of(account.events(), SummaryEndpoints::writePart))
        .put("pages", JsonObject.of(account.pages(), SummaryEndpoints::writePart));
    summary
        .lesson()
        .ifPresent(
            lesson ->
                json.putObject("lesson")
                    .put("name", lesson.name())
                    .put("title", lesson.title())
                    .put("summary", lesson.summary()));
  }

  private static void writePart(JsonObject json, RunAccount.Part part) {
    json.put("title", part.title())
        .putObjects(
            "rows",
            part.rows(),
            (out, row) -> out.put("label", row.label()).put("text", row.text()))
        .put("notes", part.notes());
  }
}
