package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.job.JobKind;
import dev.skew.serve.job.JobOrder;
import dev.skew.serve.job.JobResources;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.ScoreTask;
import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.training.PlaySelection;
import dev.skew.training.ScoreRequest;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that score a responder on the server's course, as {@code skew score} does. The results
 * reveal the causes of the drills, so all of them require the trainer role.
 */
public record ScoreEndpoints(
    Jobs jobs, JobResources resources, Course course, SandboxFactory factory, Executor blocking) {

  private static final String SCORES = "/api/scores";
  private static final String DEFAULT_NAME = "responder";

  /** Fewer than on the command line, because a server stores all scores in one document. */
  private static final int MAX_PLAYS = 1_000;

  /** The body of {@code POST /api/scores}; openapi.yaml describes the fields. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ScoreBody(
      @Nullable String responder,
      @Nullable String name,
      boolean reference,
      boolean noResponse,
      @Nullable List<String> drills,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer jobs) {}

  public List<Endpoint> all() {
    return JobResponses.routes(
        jobs,
        JobKind.SCORE,
        SCORES + "/{score}",
        Access.SERVER.post(
            SCORES,
            call ->
                call.json(ScoreBody.class).thenComposeAsync(body -> start(call, body), blocking)));
  }

  private CompletionStage<HttpResponse> start(Call call, ScoreBody body) {
    ScoreRequest request = request(body);
    requireWithinLimits(request.plays());
    JobOrder order =
        new JobOrder(
            JsonText.of(body), MonitoringNotes.NONE, JobResponses.parallelRuns(body.jobs()));
    return Responses.startJob(
        call,
        SCORES,
        order.notes(),
        id -> jobs.start(new ScoreTask(id, order, resources, request)));
  }

  private ScoreRequest request(ScoreBody body) {
    String script = body.responder();
    long responders =
        Stream.of(script != null, body.reference(), body.noResponse())
            .filter(isGiven -> isGiven)
            .count();
    if (responders != 1) {
      throw HttpProblem.badRequest("specify one of responder, reference and noResponse");
    }
    if (script == null && body.name() != null) {
      throw HttpProblem.badRequest("name labels a script; remove it, or send responder");
    }

    PlaySelection plays = PlaySelection.of(course, drills(body), seeds(body));
    if (script == null) {
      return body.reference() ? ScoreRequest.ofReference(plays) : ScoreRequest.ofNoResponse(plays);
    }
    String name = Objects.requireNonNullElse(body.name(), DEFAULT_NAME);
    Responder responder = HttpProblem.parse(() -> Responder.read("responder", script));
    return new ScoreRequest(plays, name, Optional.of(responder));
  }

  private static List<String> drills(ScoreBody body) {
    List<String> names = Objects.requireNonNullElse(body.drills(), List.of());
    if (names.stream().anyMatch(Objects::isNull)) {
      throw HttpProblem.badRequest("drills must be a list of names, but contains null");
    }
    return names;
  }

  private static List<Long> seeds(ScoreBody body) {
    if (body.firstSeed() == null && body.lastSeed() == null) {
      return ScoreRequest.DEFAULT_SEEDS;
    }
    long first = Objects.requireNonNullElse(body.firstSeed(), 1L);
    long last = HttpProblem.required(body.lastSeed(), "lastSeed", "the end of the seed range");
    if (last < first) {
      throw HttpProblem.badRequest("lastSeed must be at least %d, got %d".formatted(first, last));
    }
    SweepEndpoints.requireSeeds(first, last, 1, MAX_PLAYS);
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  private void requireWithinLimits(PlaySelection plays) {
    plays.requireAtMost(MAX_PLAYS);
    for (CourseDrill drill : plays.drills()) {
      factory.requireWithinLimits(drill.scenario(), drill.alerting().rules());
    }
  }
}
