package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.http.EventPages.Page;
import dev.skew.serve.sandbox.EventFeed;
import dev.skew.serve.sandbox.EventFeed.Place;
import dev.skew.serve.sandbox.Sandboxes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.BackpressureTimeoutException;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * What happens in a sandbox, as it happens: server-sent events, as HTML's living standard has them.
 *
 * <p>A stream reads the feed when its reader has taken what came before. Who reads slowly holds up
 * nobody, and who comes back names the last id and goes on after it.
 */
final class EventEndpoints {

  private static final Duration SILENCE = Duration.ofSeconds(15);

  /** Who has stopped to read loses the stream, and may go on later after the last id. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final ByteString HEARTBEAT = ByteString.fromString(":\n\n");

  private final Sandboxes sandboxes;
  private final Executor threads;
  private final int mostStreams;
  private final AtomicInteger streams = new AtomicInteger();

  /** Of feeds that are still there. */
  private final Map<EventFeed, EventPages> pages = Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * @param threads for streams that go on
   */
  EventEndpoints(Sandboxes sandboxes, Executor threads, int mostStreams) {
    this.sandboxes = sandboxes;
    this.threads = threads;
    this.mostStreams = mostStreams;
  }

  List<Endpoint> all() {
    return List.of(new Endpoint(GET, "/api/sandboxes/{id}/events", Access.ON_CALL, this::events));
  }

  int openStreams() {
    return streams.get();
  }

  private CompletionStage<HttpResponse> events(Call call) {
    Place start = start(call);
    return sandboxes
        .look(call.id(), world -> new Followed(world.feed(), world.isOver()))
        .thenApply(followed -> stream(call, start, followed));
  }

  private record Followed(EventFeed feed, boolean isOver) {}

  /** Where the reader says that it stopped; without a word it hears everything from the start. */
  private static Place start(Call call) {
    Optional<String> last = call.header("Last-Event-ID").or(() -> call.parameter("after"));
    try {
      return last.map(Place::parse).orElse(Place.START);
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest(e);
    }
  }

  private HttpResponse stream(Call call, Place start, Followed followed) {
    EventPages shared = pages.computeIfAbsent(followed.feed(), unseen -> new EventPages());
    Function<Place, Page> reader = place -> shared.after(followed.feed(), place, call.isTrainer());
    if (followed.isOver() && reader.apply(start).text().isEmpty()) {
      return HttpResponse.create().withStatus(StatusCodes.NO_CONTENT); // browsers come back no more
    }
    if (streams.incrementAndGet() > mostStreams) {
      streams.decrementAndGet();
      throw new Problem(
              StatusCodes.TOO_MANY_REQUESTS,
              "too many event streams; close one or raise skew.limits.streams")
          .with("limit", mostStreams);
    }
    Source<ByteString, NotUsed> bytes =
        Source.unfoldAsync(start, place -> next(reader, place))
            .keepAlive(SILENCE, () -> heartbeat(call.id()))
            .backpressureTimeout(PATIENCE)
            .onErrorComplete(BackpressureTimeoutException.class)
            .watchTermination(
                (unused, ended) -> {
                  ended.whenComplete((done, failure) -> streams.decrementAndGet());
                  return unused;
                });
    return HttpResponse.create()
        .addHeader(RawHeader.create("Cache-Control", "no-store"))
        .withEntity(HttpEntities.create(MediaTypes.TEXT_EVENT_STREAM.toContentType(), bytes));
  }

  private CompletionStage<Optional<Pair<Place, ByteString>>> next(
      Function<Place, Page> reader, Place place) {
    Page page = reader.apply(place);
    if (!page.text().isEmpty()) {
      return CompletableFuture.completedFuture(
          Optional.of(Pair.create(page.reached(), page.text())));
    }
    return page.isLast()
        ? CompletableFuture.completedFuture(Optional.empty())
        : page.more().thenComposeAsync(published -> next(reader, place), threads);
  }

  /** A sandbox that stands still is not put away while somebody listens. */
  private ByteString heartbeat(String id) {
    sandboxes.where(id);
    return HEARTBEAT;
  }
}
