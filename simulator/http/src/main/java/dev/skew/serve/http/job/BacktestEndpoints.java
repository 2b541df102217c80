package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.history.BacktestRequest;
import dev.skew.history.load.HistoryTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.job.BacktestTask;
import dev.skew.serve.job.JobKind;
import dev.skew.serve.job.JobOrder;
import dev.skew.serve.job.JobResources;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sandbox.SandboxDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that evaluate alert rules on recorded history, as {@code skew backtest} does. */
public record BacktestEndpoints(
    Jobs jobs, JobResources resources, HistorySources sources, Executor blocking) {

  /** The body of {@code POST /api/backtests}; openapi.yaml describes the fields. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BacktestBody(
      @Nullable JsonNode rules,
      @Nullable JsonNode history,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable String interval) {}

  public List<Endpoint> all() {
    return JobResponses.routes(
        jobs,
        JobKind.BACKTEST,
        "/api/backtests/{backtest}",
        Access.SERVER.get(
            "/api/history-sources",
            call -> Responses.json(json -> json.put("sources", sources.names()))),
        Access.SERVER.post(
            "/api/backtests",
            call ->
                call.json(BacktestBody.class)
                    .thenComposeAsync(body -> start(call, body), blocking)));
  }

  private CompletionStage<HttpResponse> start(Call call, BacktestBody body) {
    MonitoringRequest files = new MonitoringRequest(body.rules(), body.routing(), body.profile());
    files.requireRules();
    HistoryField history =
        HttpProblem.required(
            HistoryField.of(body.history()).orElse(null),
            "history",
            "the name of a source, or an object with source or upload");
    Optional<String> routingText =
        Optional.ofNullable(body.routing()).map(given -> files.routingWithoutCredentials());
    List<SandboxDefinition.RuleText> rules = RuleField.files("rules", body.rules(), Model.DEFAULT);
    BacktestRequest request =
        new BacktestRequest(
            dialect -> parse(rules, dialect),
            history.read(sources),
            routingText.map(
                text -> HttpProblem.parseFile("routing", () -> Routing.read("routing", text))),
            files.readProfile(),
            Optional.ofNullable(body.interval())
                .map(text -> HistoryTime.duration("interval", text)));

    BacktestBody stored =
        new BacktestBody(
            RuleField.resolved("rules", body.rules(), Model.DEFAULT),
            history.stored(),
            routingText.orElse(null),
            body.profile(),
            body.interval());
    MonitoringNotes notes =
        MonitoringNotes.NONE.with(
            request.routing().stream()
                .flatMap(routing -> routing.notes().stream())
                .map(note -> "routing: " + note.message())
                .toList());
    JobOrder order = new JobOrder(JsonText.of(stored), notes, OptionalInt.empty());
    return Responses.startJob(
        call,
        "/api/backtests",
        notes,
        id -> jobs.start(new BacktestTask(id, order, resources, request)));
  }

  /** Built-in rules are not adapted to the profile, because the history has its own labels. */
  private static RuleFile parse(List<SandboxDefinition.RuleText> files, RuleFile.Dialect dialect) {
    List<RuleFile> parsed = new ArrayList<>();
    List<Object> problems = new ArrayList<>();
    for (SandboxDefinition.RuleText each : files) {
      try {
        parsed.add(RuleFile.read(each.file(), each.text(), dialect));
      } catch (BadFileException e) {
        problems.addAll(e.problems());
      }
    }
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
    return RuleFile.merge(MonitoringFiles.UNNAMED, parsed);
  }
}
