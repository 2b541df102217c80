package dev.skew.serve.http;

import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Location;

/** Answers that several endpoints give. */
final class Answers {

  private Answers() {}

  static CompletionStage<HttpResponse> now(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }

  /**
   * Begins what takes a while, and says where to ask for it once it can be asked for.
   *
   * @param folder such as {@code /api/sweeps}
   * @param begin is given the id
   * @param notes on the files of the request
   */
  static CompletionStage<HttpResponse> begun(
      String folder, MonitoringNotes notes, Function<String, CompletionStage<?>> begin) {
    String id = UUID.randomUUID().toString().substring(0, 8);
    return begin
        .apply(id)
        .thenApply(
            there ->
                Bodies.json(
                        StatusCodes.CREATED,
                        json -> {
                          json.writeStringField("id", id);
                          notes.writeTo(json);
                        })
                    .addHeader(Location.create(folder + "/" + id)));
  }
}
