package dev.skew.serve.http.routing;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxEvent;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.SandboxSilences;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.StoredRoom;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated request.
 *
 * @param variables the path variables
 * @param description the sandbox, or null if the request is not for one
 */
public record Call(
    HttpRequest request,
    Map<String, String> variables,
    Identity identity,
    CallerRole role,
    @Nullable Description description,
    Context context) {

  /** What all calls to a server share. */
  public record Context(
      HttpSettings settings,
      Authenticator authenticator,
      Sandboxes sandboxes,
      Quotas quotas,
      Materializer materializer) {}

  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(20);

  private static final long MAX_DISCARDED_BYTES = 256L << 20;

  /** About 30 years, longer than any run. */
  private static final double MAX_SECONDS = 1e9;

  public String variable(String name) {
    return Objects.requireNonNull(variables.get(name), name);
  }

  /** The sandbox ID. */
  public String id() {
    return variable("id");
  }

  public Description sandbox() {
    return Objects.requireNonNull(description, "not a sandbox request");
  }

  /** Applies a function to the sandbox's run, on the run's thread. */
  public <T> CompletionStage<T> query(Function<SandboxRun, T> function) {
    return context.sandboxes().query(id(), function);
  }

  /** Responds with the JSON that a function writes on the run's thread. */
  public CompletionStage<HttpResponse> respondFromRun(BiConsumer<JsonObject, SandboxRun> fields) {
    return query(run -> Bodies.json(JsonObject.of(run, fields)));
  }

  /** Sends a request to the sandbox. */
  public <T> CompletionStage<T> ask(
      Function<ActorRef<StatusReply<T>>, SandboxProtocol.Command> message) {
    return context.sandboxes().ask(id(), message);
  }

  /** Stores what a responder has done, and completes with all activity so far. */
  public CompletionStage<ResponderActivity> store(SandboxEvent.Activity event) {
    return ask(replyTo -> new SandboxProtocol.AddActivity(event, replyTo));
  }

  public SandboxSilences silences() {
    return new SandboxSilences(context.sandboxes(), id(), sandbox());
  }

  public Author author() {
    if (description == null) {
      return Author.named(identity.name());
    }
    String linkHolder =
        Authenticator.passIn(description, request).map(StoredRoom.Pass::person).orElse("");
    return Author.of(
        new Author.Credentials(role, identity.name(), linkHolder),
        description.plan(),
        description.activity().team());
  }

  /** The name under which the caller's actions are stored, or empty. */
  public String name() {
    return author().name();
  }

  /** Whether the caller is on call in a hosted drill, and has joined it. */
  public boolean isParticipant() {
    return author().isParticipant();
  }

  /** Fails if the caller of a lasting connection has lost access. */
  public CompletionStage<?> confirmAccess() {
    CompletionStage<?> confirmed = context.authenticator().confirm(request, identity);
    return description == null || isTrainer()
        ? confirmed
        : confirmed.thenCompose(same -> currentSandbox()).thenAccept(this::confirmRoleIn);
  }

  /** The source of a stream reports that its sandbox is gone, so that is no failure here. */
  private CompletionStage<Description> currentSandbox() {
    return ask(SandboxProtocol.Describe::new)
        .exceptionallyCompose(
            failure ->
                SandboxException.findIn(failure).isPresent()
                    ? CompletableFuture.completedStage(sandbox())
                    : CompletableFuture.failedStage(failure));
  }

  private void confirmRoleIn(Description current) {
    if (context.authenticator().roleIn(current, identity, request) != role) {
      throw new HttpProblem(StatusCodes.UNAUTHORIZED, "your role has changed; connect again");
    }
  }

  /** Whether the caller was on call in a hosted drill, and has since lost access to it. */
  public CompletionStage<Boolean> isShutOut() {
    return isTrainer() || !sandbox().plan().hasHost()
        ? CompletableFuture.completedStage(false)
        : confirmAccess().handle((confirmed, failure) -> failure != null && isAccessLost(failure));
  }

  /** Whether a failure is that of {@link #confirmAccess}. */
  public static boolean isAccessLost(Throwable failure) {
    return RequestRouter.causeOf(failure) instanceof HttpProblem problem
        && (problem.status().equals(StatusCodes.UNAUTHORIZED)
            || problem.status().equals(StatusCodes.FORBIDDEN));
  }

  /**
   * Takes one unit of the caller's quota, and returns the action that gives it back. Guests and
   * nameless callers share one replay quota in a person's sandbox. Nameless streams are exempt,
   * because a whole class may watch through one link.
   */
  public Runnable acquire(Quotas.Kind kind) {
    String person = identity.name().isEmpty() ? author().person() : identity.name();
    boolean isShared =
        kind == Quotas.Kind.REPLAYS
            && identity.via() == Identity.Via.NONE
            && description != null
            && !description.plan().owner().isEmpty()
            && (person.isEmpty() || isParticipant());
    // No person's name has parentheses.
    return context.quotas().acquire(kind, isShared ? "this sandbox (" + id() + ")" : person);
  }

  /** The prefix of all links, such as {@code /skew}; empty if there is none. */
  public String basePath() {
    return context.settings().externalUrl().basePath();
  }

  public Materializer materializer() {
    return context.materializer();
  }

  public boolean isTrainer() {
    return role == CallerRole.TRAINER;
  }

  /** Whether the caller may see more than monitoring knows: all but on-call in a running drill. */
  public boolean mayKnowCause(SandboxRun run) {
    return !isTrainee() || run.isOver();
  }

  /** Whether the caller is on call in a drill, and so gets no notes meant for its author. */
  public boolean isTrainee() {
    return !isTrainer() && sandbox().plan().isDrill();
  }

  /** Whether the caller lacks the dashboards of consistency and clocks until the drill ends. */
  public boolean isRestricted(SandboxRun run) {
    return !mayKnowCause(run) && run.monitoring().scenario().withholdsDashboards();
  }

  public Optional<String> header(String name) {
    return request.getHeader(name).map(header -> header.value());
  }

  /** A parameter of the query string. */
  public Optional<String> parameter(String name) {
    return request.getUri().query().get(name);
  }

  /** A boolean parameter that defaults to false. */
  public boolean flag(String name) {
    String text = parameter(name).orElse("false");
    if (!text.equals("true") && !text.equals("false")) {
      throw HttpProblem.badRequest(name + " must be true or false, got " + text);
    }
    return text.equals("true");
  }

  /** A virtual time or duration parameter, converted from seconds to nanoseconds. */
  public OptionalLong nanos(String name) {
    Optional<String> text = parameter(name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      double seconds = Double.parseDouble(text.get());
      if (seconds >= 0 && seconds < MAX_SECONDS) {
        return OptionalLong.of(Math.round(seconds * SimTime.SECOND));
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw HttpProblem.badRequest(
        name + " must be a number of virtual seconds such as 12.5, got " + text.get());
  }

  /** All query parameters, with their values in order. */
  public Map<String, List<String>> parameters() {
    return request.getUri().query().toMultiMap();
  }

  public CompletionStage<byte[]> body() {
    return body(context.settings().limits().bodyBytes());
  }

  /** The body as text, with the higher size limit of recordings. */
  public CompletionStage<String> recording() {
    return body(context.settings().limits().bodyBytes() * 10)
        .thenApply(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /**
   * Reads an oversized body to its end before refusing it. An earlier response would close the
   * connection, and most clients would report that instead of the response.
   */
  private CompletionStage<byte[]> body(long limit) {
    long declared = request.entity().getContentLengthOption().orElse(0);
    if (declared > limit + MAX_DISCARDED_BYTES
        || (declared > limit && header("Expect").isPresent())) {
      throw tooLarge(limit);
    }
    return request
        .entity()
        .withSizeLimit(limit + MAX_DISCARDED_BYTES)
        .getDataBytes()
        .completionTimeout(BODY_TIMEOUT)
        .runFold(
            ByteString.emptyByteString(),
            (all, part) -> Math.max(declared, all.size()) > limit ? all : all.concat(part),
            materializer())
        .handle(
            (all, failure) -> {
              if (declared > limit || (failure == null && all.size() > limit)) {
                throw tooLarge(limit);
              }
              if (failure != null) {
                throw unreadable(failure, limit);
              }
              return all.toArray();
            });
  }

  private static HttpProblem tooLarge(long limit) {
    return HttpProblem.tooLarge(
            "the request body exceeds %d bytes; send less, or ask an admin to raise skew.limits.body"
                .formatted(limit))
        .with("limit", limit);
  }

  private static HttpProblem unreadable(Throwable failure, long limit) {
    Throwable cause = RequestRouter.causeOf(failure);
    if (cause instanceof EntityStreamSizeException) {
      return tooLarge(limit);
    }
    if (cause instanceof EntityStreamException broken
        && broken.info().summary().matches("HTTP chunk of .* exceeds .*")) {
      return HttpProblem.tooLarge(
          broken.info().summary() + "; send smaller chunks, or a Content-Length");
    }
    if (cause instanceof TimeoutException) {
      return new HttpProblem(
          StatusCodes.REQUEST_TIMEOUT,
          "the request body was not received within " + BODY_TIMEOUT.toSeconds() + " seconds");
    }
    return HttpProblem.badRequest(
        cause instanceof EntityStreamException broken
            ? "incomplete request body: " + broken.info().summary()
            : "the request body does not match its Content-Encoding");
  }

  /** Parses the body as JSON; an empty body counts as an empty object. */
  public <T> CompletionStage<T> json(Class<T> type) {
    return body()
        .thenApply(bytes -> Bodies.read(bytes.length == 0 ? new byte[] {'{', '}'} : bytes, type));
  }

  /**
   * The same for a body with one field of files, to which only the higher limit of recordings
   * applies.
   */
  public <T> CompletionStage<T> jsonWithFiles(
      Class<T> type, Function<T, @Nullable Object> files, Executor blocking) {
    long limit = context.settings().limits().bodyBytes();
    return body(limit * 10)
        .thenApplyAsync(
            bytes -> {
              T parsed = Bodies.read(bytes.length == 0 ? new byte[] {'{', '}'} : bytes, type);
              String ofFiles = JsonText.of(Objects.requireNonNullElse(files.apply(parsed), ""));
              if (bytes.length - ofFiles.getBytes(StandardCharsets.UTF_8).length > limit) {
                throw tooLarge(limit);
              }
              return parsed;
            },
            blocking);
  }

  /** The exposition format that the Accept header selects. */
  public ScrapeFormat expositionFormat() {
    return ScrapeFormat.acceptedBy(request);
  }
}
