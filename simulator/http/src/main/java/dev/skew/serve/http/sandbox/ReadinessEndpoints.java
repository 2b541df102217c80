package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.people.People;
import dev.skew.serve.people.PersonRole;
import dev.skew.serve.sandbox.Directory;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import dev.skew.serve.team.Team;
import dev.skew.training.course.Course;
import dev.skew.training.progress.Progress;
import dev.skew.training.readiness.Readiness;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The skills that people have shown. A trainee gets only their own row. */
public record ReadinessEndpoints(
    Team team, Sandboxes sandboxes, DebriefStore debriefs, People people, Course course) {

  public List<Endpoint> all() {
    return List.of(
        Access.PERSON.get(
            "/api/course/readiness",
            call -> respond(call, call.isTrainer() ? everyone() : only(call.name()))),
        Access.PERSON.get(
            "/api/course/readiness/{trainee}",
            call -> respond(call, only(CourseEndpoints.name(call, call.variable("trainee"))))));
  }

  private CompletionStage<List<Progress>> only(String trainee) {
    return team.progress(trainee).thenApply(List::of);
  }

  /**
   * The trainees with progress in the course, and the trainees with an account who have none yet.
   */
  private CompletionStage<List<Progress>> everyone() {
    return team.trainees()
        .thenCombine(
            people.all(),
            (trainees, accounts) -> {
              Map<String, Progress> byName = new TreeMap<>();
              accounts.stream()
                  .filter(each -> each.role() == PersonRole.TRAINEE)
                  .forEach(each -> byName.put(each.name(), Progress.none(each.name())));
              Progress.in(course.name(), trainees)
                  .forEach(each -> byName.put(each.trainee(), each));
              return List.copyOf(byName.values());
            });
  }

  private CompletionStage<HttpResponse> respond(Call call, CompletionStage<List<Progress>> rows) {
    boolean wantsCsv = call.header("Accept").orElse("").contains("text/csv");
    return rows.thenCombine(sandboxes.list(), this::assess)
        .thenCombine(
            debriefs.ids(), (report, ids) -> report.withDebriefs(it -> ids.contains(it.sandbox())))
        .thenCompose(
            report ->
                wantsCsv
                    ? Responses.text("text/csv; charset=UTF-8", report.csv())
                    : Responses.json(report::writeTo));
  }

  private Readiness assess(List<Progress> rows, List<Directory.Entry> stored) {
    Set<String> ids = stored.stream().map(Directory.Entry::id).collect(Collectors.toSet());
    return Readiness.of(course, rows, ids, Instant.now());
  }
}
