package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import dev.skew.serve.team.DebriefStore.Found;
import dev.skew.serve.team.Team;
import dev.skew.training.progress.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The result of an attempt with its stored debrief. It needs no sandbox, and replays nothing. */
public record StoredDebriefEndpoints(Team team, Sandboxes sandboxes, DebriefStore debriefs) {

  public List<Endpoint> all() {
    return List.of(
        Access.PERSON.get("/api/course/trainees/{trainee}/attempts/{attempt}", this::attempt));
  }

  private CompletionStage<HttpResponse> attempt(Call call) {
    String trainee = CourseEndpoints.name(call, call.variable("trainee"));
    return team.attempts(trainee)
        .thenApply(all -> find(all, trainee, call.variable("attempt")))
        .thenCompose(attempt -> respond(call, attempt));
  }

  private static Attempt find(List<Attempt> all, String trainee, String id) {
    return all.stream()
        .filter(each -> each.id().equals(id) && !each.isPractice())
        .findFirst()
        .orElseThrow(
            () ->
                HttpProblem.notFound(
                    "%s has no result with this ID; readiness lists the attempts of a person"
                        .formatted(trainee)));
  }

  private CompletionStage<HttpResponse> respond(Call call, Attempt attempt) {
    CompletionStage<Boolean> hasSandbox =
        sandboxes
            .list()
            .thenApply(all -> all.stream().anyMatch(each -> each.id().equals(attempt.sandbox())));
    return debriefs
        .get(attempt.sandbox())
        // A crash can leave the debrief of a drill that then has to be abandoned.
        .thenApply(found -> found.filter(any -> !attempt.isAbandoned()))
        .thenCombine(
            hasSandbox,
            (found, exists) -> {
              found.ifPresent(it -> requireOpen(call, it, attempt));
              return Bodies.json(json -> write(json, attempt, found, exists));
            });
  }

  private static void requireOpen(Call call, Found found, Attempt attempt) {
    if (!call.isTrainer() && found.isClosedTo(attempt.trainee())) {
      throw HttpProblem.forbidden(
          "your link to this drill was withdrawn; ask a trainer for its debrief");
    }
  }

  private static void write(
      JsonObject json, Attempt attempt, Optional<Found> found, boolean hasSandbox) {
    attempt.writeTo(json.putObject("attempt"));
    json.putUnlessEmpty("sandbox", hasSandbox ? attempt.sandbox() : "");
    found.ifPresent(
        it -> json.put("complete", it.isComplete()).putRaw("debrief", it.debrief().json()));
  }
}
