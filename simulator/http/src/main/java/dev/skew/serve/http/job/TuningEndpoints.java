package dev.skew.serve.http.job;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.PlanSections;
import dev.skew.alerts.report.TuneReport;
import dev.skew.kernel.text.JsonText;
import dev.skew.map.plan.TuningPlan;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.job.JobKind;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.TuningSpec;
import dev.skew.serve.job.Tunings;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints that evaluate alert rules over many runs, as {@code skew tune} does. */
public record TuningEndpoints(
    Jobs jobs, Tunings tunings, TuningReader reader, AuditGuard audits, Executor blocking) {

  /** The runs that a tuning of the user's scenarios may need, as many as a search may have. */
  private static final int MAX_RUNS = 10_000;

  public List<Endpoint> all() {
    return JobResponses.routes(
        jobs,
        JobKind.TUNING,
        "/api/tunings/{tuning}",
        Access.SERVER.post("/api/tunings", this::start),
        Access.SERVER.post("/api/tuning-plans", this::plan),
        JobResponses.route(HttpMethods.POST, "/api/tunings/{tuning}/stop", this::stop));
  }

  /** Other tunings than maps ignore the interruption. */
  private CompletionStage<String> stop(String id) {
    return jobs.interrupt(JobKind.TUNING.nameOf(id))
        .thenApply(
            status -> {
              JsonNode fields = JsonText.parse(status);
              if (!fields.path("over").asBoolean() && !fields.path("order").hasNonNull("system")) {
                throw HttpProblem.conflict(
                    "only a tuning on a system has a partial report; cancel this one with DELETE");
              }
              return status;
            });
  }

  private CompletionStage<HttpResponse> start(Call call) {
    return body(call).thenComposeAsync(body -> submit(call, body), blocking);
  }

  private CompletionStage<HttpResponse> plan(Call call) {
    return body(call).thenComposeAsync(body -> listPlan(call, body), blocking);
  }

  /** The files to audit can be as large as those of a draft. */
  private CompletionStage<TuningBody> body(Call call) {
    return call.jsonWithFiles(TuningBody.class, TuningBody::audited, blocking);
  }

  /** A request, and the job that has planned its runs. */
  private record Planned(TuningSpec parsed, TuneJob job) {}

  private Planned prepare(Call call, Supplier<TuningSpec> request) {
    // Planning a large system takes a while, so it counts as a job.
    Runnable release = call.acquire(Quotas.Kind.JOBS);
    try {
      TuningSpec parsed = request.get();
      List<RepositoryFile> audited = parsed.request().monitoring();
      return new Planned(parsed, audits.afterTrial(call, audited, () -> tunings.plan(parsed)));
    } catch (IllegalArgumentException e) {
      throw HttpProblem.badRequest(e);
    } finally {
      release.run();
    }
  }

  private CompletionStage<HttpResponse> submit(Call call, TuningBody body) {
    Planned planned = prepare(call, () -> reader.read(body));
    TuningSpec parsed = planned.parsed();
    TuneJob job = planned.job();
    requireWithinLimit(job);
    return Responses.startJob(
        call, "/api/tunings", parsed.order().notes(), id -> tunings.start(id, parsed, job));
  }

  private CompletionStage<HttpResponse> listPlan(Call call, TuningBody body) {
    if (body.scenario != null) {
      throw HttpProblem.badRequest("a scenario has its own faults and needs no plan; remove it");
    }
    if (body.hasRequirements() || body.format != null || Boolean.TRUE.equals(body.export)) {
      throw HttpProblem.badRequest("a plan has no results; remove require, format and export");
    }
    Planned planned = prepare(call, () -> reader.readForPlan(body));
    TuningPlan plan = planned.job().plan().orElseThrow();
    MonitoringNotes notes = planned.parsed().order().notes();
    String text =
        Printer.plainText(printer -> TerminalWriter.write(PlanSections.faults(plan), printer));
    return Responses.json(
        json -> {
          TuneReport.writePlan(json, plan);
          notes.writeTo(json.put("formatted", text));
        });
  }

  /** The size of an automatic plan is bounded by the catalogs. */
  private static void requireWithinLimit(TuneJob job) {
    if (!(job.request().target() instanceof TuneTarget.Automatic) && job.mostRuns() > MAX_RUNS) {
      throw HttpProblem.badRequest(
              "this tuning may need %,d runs, and a job has at most %,d; use fewer seeds, or name components of a system in faults"
                  .formatted(job.mostRuns(), MAX_RUNS))
          .with("limit", MAX_RUNS);
    }
  }
}
