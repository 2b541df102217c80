package dev.skew.serve.http;

import dev.skew.serve.sweep.JobInterruptedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Responses of the routes of sweeps, tunings, searches and debt jobs. */
final class JobResponses {

  private JobResponses() {}

  static CompletionStage<HttpResponse> json(CompletionStage<String> body) {
    return of("application/json", body);
  }

  static CompletionStage<HttpResponse> of(String contentType, CompletionStage<String> body) {
    return body.thenCompose(text -> ServerEndpoints.answer(contentType, text))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure.getCause() instanceof JobInterruptedException interrupted
                        ? new Problem(StatusCodes.GONE, String.valueOf(interrupted.getMessage()))
                        : failure));
  }
}
