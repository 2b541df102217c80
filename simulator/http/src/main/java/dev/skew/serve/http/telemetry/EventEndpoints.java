package dev.skew.serve.http.telemetry;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.routing.Streams;
import dev.skew.serve.http.telemetry.EventPages.Page;
import dev.skew.serve.sandbox.EventFeed;
import dev.skew.serve.sandbox.EventFeed.Position;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Streams the events of a sandbox as server-sent events (HTML Living Standard).
 *
 * <p>Each stream pulls from the feed on demand, so a slow client blocks no other. A client resumes
 * by sending its last event ID.
 */
public final class EventEndpoints {

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

  private static final ByteString HEARTBEAT = ByteString.fromString(":\n\n");

  private final Executor executor;
  private final Streams streams;

  /** Weak keys let the pages be collected with their feed. */
  private final Map<EventFeed, EventPages> pages = Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * @param executor continues streams when new events arrive
   */
  public EventEndpoints(Executor executor, Streams streams) {
    this.executor = executor;
    this.streams = streams;
  }

  public List<Endpoint> all() {
    return List.of(Access.ON_CALL.get("/api/sandboxes/{id}/events", this::events));
  }

  private CompletionStage<HttpResponse> events(Call call) {
    Position start = start(call);
    return call.query(run -> new FeedState(run.feed(), run.isOver()))
        .thenApply(state -> stream(call, start, state));
  }

  private record FeedState(EventFeed feed, boolean isOver) {}

  /** The position after the client's last event ID, or the start of the feed. */
  private static Position start(Call call) {
    Optional<String> last = call.header("Last-Event-ID").or(() -> call.parameter("after"));
    return HttpProblem.parse(() -> last.map(Position::parse).orElse(Position.START));
  }

  private HttpResponse stream(Call call, Position start, FeedState state) {
    EventPages shared = pages.computeIfAbsent(state.feed(), unseen -> new EventPages());
    Function<Position, Page> reader =
        position -> shared.after(state.feed(), position, call.isTrainer());
    if (state.isOver() && reader.apply(start).text().isEmpty()) {
      return Responses.noContent(); // Stops browsers from reconnecting.
    }
    return streams.respond(
        call,
        MediaTypes.TEXT_EVENT_STREAM.toContentType(),
        Source.unfoldAsync(start, position -> next(reader, position))
            .keepAlive(HEARTBEAT_INTERVAL, () -> heartbeat(call)));
  }

  private CompletionStage<Optional<Pair<Position, ByteString>>> next(
      Function<Position, Page> reader, Position position) {
    Page page = reader.apply(position);
    if (!page.text().isEmpty()) {
      return CompletableFuture.completedFuture(
          Optional.of(Pair.create(page.reached(), page.text())));
    }
    return page.isLast()
        ? CompletableFuture.completedFuture(Optional.empty())
        : page.more().thenComposeAsync(published -> next(reader, position), executor);
  }

  /** Keeps a paused sandbox from being passivated while a client is connected. */
  private static ByteString heartbeat(Call call) {
    call.context().sandboxes().locate(call.id());
    return HEARTBEAT;
  }
}
