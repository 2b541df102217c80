package dev.skew.serve.http.routing;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Location;
import org.apache.pekko.util.ByteString;

/** Responses that several endpoints share. */
public final class Responses {

  private Responses() {}

  public static CompletionStage<HttpResponse> completed(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }

  public static HttpResponse noContent() {
    return HttpResponse.create().withStatus(StatusCodes.NO_CONTENT);
  }

  /**
   * Starts a job and responds with its location once it can be queried.
   *
   * @param collection the collection path, such as {@code /api/sweeps}
   * @param start starts the job with the given ID
   * @param notes messages about the files of the request
   */
  public static CompletionStage<HttpResponse> startJob(
      Call call,
      String collection,
      MonitoringNotes notes,
      Function<String, CompletionStage<Jobs.Started>> start) {
    String id = UUID.randomUUID().toString().substring(0, 8);
    Runnable release = call.acquire(Quotas.Kind.JOBS);
    CompletionStage<Jobs.Started> job = CompletableFuture.completedStage(id).thenCompose(start);
    job.thenCompose(Jobs.Started::result).whenComplete((result, failure) -> release.run());
    return job.thenApply(started -> created(collection, id, notes::writeTo));
  }

  /** The ID and location of a new resource, with further fields. */
  public static HttpResponse created(String collection, String id, JsonObject.Fields fields) {
    return Bodies.json(StatusCodes.CREATED, json -> fields.writeTo(json.put("id", id)))
        .addHeader(Location.create(collection + "/" + id));
  }

  public static CompletionStage<HttpResponse> json(JsonObject.Fields fields) {
    return completed(Bodies.json(fields));
  }

  /** A text response with an arbitrary content type. */
  public static CompletionStage<HttpResponse> text(String contentType, String text) {
    return completed(
        HttpResponse.create()
            .withEntity(ContentTypes.parse(contentType), ByteString.fromString(text)));
  }
}
