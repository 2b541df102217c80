package dev.skew.serve.http.routing;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.BackpressureTimeoutException;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Limits the lasting responses of a server, and ends those whose client has lost access. */
public final class Streams {

  /** A client that stops reading for this long is disconnected. */
  private static final Duration BACKPRESSURE_TIMEOUT = Duration.ofSeconds(30);

  private final int limit;
  private final AtomicInteger open = new AtomicInteger();

  public Streams(int limit) {
    this.limit = limit;
  }

  public int count() {
    return open.get();
  }

  /** Access is confirmed before each part, even an empty one. */
  public HttpResponse respond(Call call, ContentType type, Source<ByteString, NotUsed> parts) {
    Runnable release = call.acquire(Quotas.Kind.STREAMS);
    if (open.incrementAndGet() > limit) {
      release.run();
      open.decrementAndGet();
      throw HttpProblem.tooMany("too many event streams; close one or raise skew.limits.streams")
          .with("limit", limit);
    }
    Source<ByteString, NotUsed> bytes =
        parts
            .mapAsync(1, part -> call.confirmAccess().thenApply(confirmed -> part))
            .onErrorComplete(Call::isAccessLost)
            .backpressureTimeout(BACKPRESSURE_TIMEOUT)
            .onErrorComplete(BackpressureTimeoutException.class)
            .watchTermination(
                (unused, ended) -> {
                  ended.whenComplete(
                      (done, failure) -> {
                        open.decrementAndGet();
                        release.run();
                      });
                  return unused;
                });
    return HttpResponse.create()
        .addHeader(RawHeader.create("Cache-Control", "no-store"))
        .addHeader(RawHeader.create("X-Accel-Buffering", "no")) // nginx would hold parts back.
        .withEntity(HttpEntities.create(type, bytes));
  }
}
