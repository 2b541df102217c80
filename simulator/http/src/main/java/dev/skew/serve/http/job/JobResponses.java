package dev.skew.serve.http.job;

import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.job.JobInterruptedException;
import dev.skew.serve.job.JobKind;
import dev.skew.serve.job.Jobs;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** What the routes of sweeps, tunings, searches, backtests and debt jobs share. */
final class JobResponses {

  private JobResponses() {}

  /** A route that responds with a JSON document of the job whose ID is in the path. */
  static Endpoint route(
      HttpMethod method, String path, Function<String, CompletionStage<String>> document) {
    String variable = path.substring(path.indexOf('{') + 1, path.indexOf('}'));
    return new Endpoint(
        method,
        path,
        Endpoint.Access.SERVER,
        call -> of("application/json", document.apply(call.variable(variable))));
  }

  /** The given routes, and the two that read and cancel a job at its path. */
  static List<Endpoint> routes(Jobs jobs, JobKind kind, String path, Endpoint... others) {
    List<Endpoint> all = new ArrayList<>(List.of(others));
    all.add(route(HttpMethods.GET, path, id -> jobs.status(kind.nameOf(id))));
    all.add(route(HttpMethods.DELETE, path, id -> jobs.cancel(kind.nameOf(id))));
    return all;
  }

  /** Reads the field {@code jobs}. */
  static OptionalInt parallelRuns(@Nullable Integer jobs) {
    if (jobs != null && jobs < 1) {
      throw HttpProblem.badRequest("jobs must be at least 1, got " + jobs);
    }
    return jobs == null ? OptionalInt.empty() : OptionalInt.of(jobs);
  }

  static CompletionStage<HttpResponse> of(String contentType, CompletionStage<String> body) {
    return body.thenCompose(text -> Responses.text(contentType, text))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure.getCause() instanceof JobInterruptedException interrupted
                        ? new HttpProblem(
                            StatusCodes.GONE, String.valueOf(interrupted.getMessage()))
                        : failure));
  }
}
