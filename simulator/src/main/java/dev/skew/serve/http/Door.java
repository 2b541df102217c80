package dev.skew.serve.http;

import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.stream.Materializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds who answers a request, lets in who may ask, and says what went wrong in words. */
final class Door {

  private static final Logger LOG = LoggerFactory.getLogger(Door.class);

  private static final String BEARER = "Bearer ";
  private static final String REQUEST_ID = "X-Request-Id";

  /** How often a sandbox that moves is followed. */
  private static final int ATTEMPTS = 3;

  private final List<Endpoint> endpoints;
  private final Sandboxes sandboxes;
  private final Neighbours neighbours;
  private final HttpSettings settings;
  private final Materializer materializer;
  private final String serverKey;
  private final ServerMetrics metrics;

  Door(
      List<Endpoint> endpoints,
      Sandboxes sandboxes,
      Neighbours neighbours,
      HttpSettings settings,
      ServerMetrics metrics,
      Materializer materializer) {
    this.metrics = metrics;
    this.endpoints = List.copyOf(endpoints);
    this.sandboxes = sandboxes;
    this.neighbours = neighbours;
    this.settings = settings;
    this.materializer = materializer;
    this.serverKey = settings.token().isEmpty() ? "" : Token.hash(settings.token());
  }

  CompletionStage<HttpResponse> answer(HttpRequest request) {
    long began = System.nanoTime();
    String id =
        request
            .getHeader(REQUEST_ID)
            .map(HttpHeader::value)
            .filter(given -> given.matches("[\\w.-]{1,64}"))
            .orElseGet(() -> Long.toString(System.nanoTime(), Character.MAX_RADIX));
    AtomicReference<String> route = new AtomicReference<>("none");
    return find(request.removeHeader(REQUEST_ID).addHeader(RawHeader.create(REQUEST_ID, id)), route)
        .exceptionally(failure -> refusal(request, id, failure))
        .thenApply(
            response -> {
              metrics.answered(
                  request.method().value(),
                  Objects.requireNonNull(route.get()),
                  response.status().intValue(),
                  System.nanoTime() - began);
              LOG.atInfo()
                  .addKeyValue("request", id)
                  .addKeyValue("status", response.status().intValue())
                  .addKeyValue("millis", (System.nanoTime() - began) / 1_000_000)
                  .log("{} {}", request.method().value(), request.getUri().path());
              return response.removeHeader(REQUEST_ID).addHeader(RawHeader.create(REQUEST_ID, id));
            });
  }

  private CompletionStage<HttpResponse> find(HttpRequest request, AtomicReference<String> route) {
    try {
      requireOwnPage(request);
      List<String> segments = Endpoint.segments(request.getUri());
      List<Endpoint> others = new ArrayList<>();
      for (Endpoint each : endpoints) {
        Optional<Map<String, String>> variables = each.match(segments);
        if (variables.isPresent() && each.method().equals(request.method())) {
          route.set(each.path());
          return letIn(each, request, variables.get());
        }
        variables.ifPresent(matched -> others.add(each));
      }
      throw others.isEmpty()
          ? new Problem(StatusCodes.NOT_FOUND, "unknown route; see /docs for the API reference")
          : wrongMethod(request, others);
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private static Problem wrongMethod(HttpRequest request, List<Endpoint> others) {
    String allowed =
        others.stream()
            .map(each -> each.method().value())
            .sorted()
            .collect(Collectors.joining(", "));
    return new Problem(
            StatusCodes.METHOD_NOT_ALLOWED,
            "method %s is not allowed; use %s".formatted(request.method().value(), allowed))
        .with("allow", allowed);
  }

  /**
   * A page that somebody looks at could ask servers on the same machine in that person's name. What
   * browsers say of themselves gives it away: where a page came from, and by which name it calls.
   */
  private void requireOwnPage(HttpRequest request) {
    String host = request.getHeader("Host").map(HttpHeader::value).orElse("");
    request
        .getHeader("Origin")
        .map(HttpHeader::value)
        .filter(origin -> !origin.replaceFirst("^https?://", "").equals(host))
        .filter(origin -> !settings.allowedOrigins().contains(origin))
        .ifPresent(
            origin -> {
              throw new Problem(
                  StatusCodes.FORBIDDEN,
                  "origin " + origin + " is not allowed; add it to skew.http.allowed-origins");
            });
    if (serverKey.isEmpty() && !host.matches("(localhost|127\\.[\\d.]+|\\[::1])(:\\d+)?|")) {
      throw new Problem(
          StatusCodes.FORBIDDEN,
          "a server without a token only accepts requests for localhost, got Host " + host);
    }
  }

  private CompletionStage<HttpResponse> letIn(
      Endpoint endpoint, HttpRequest request, Map<String, String> variables) {
    @Nullable String token =
        request
            .getHeader("Authorization")
            .map(HttpHeader::value)
            .filter(value -> value.startsWith(BEARER))
            .map(value -> value.substring(BEARER.length()).trim())
            .orElse(null);
    boolean isOfServer = token != null && !serverKey.isEmpty() && Token.matches(token, serverKey);
    if (endpoint.access() == Access.ANYBODY || endpoint.access() == Access.SERVER) {
      if (endpoint.access() == Access.SERVER && !serverKey.isEmpty() && !isOfServer) {
        throw unknownToken(token);
      }
      return endpoint.handler().handle(call(request, variables, Role.TRAINER, null));
    }
    return findSandbox(
        request,
        String.valueOf(variables.get("id")),
        id -> letIntoSandbox(endpoint, request, variables, id, token, isOfServer),
        ATTEMPTS);
  }

  /**
   * Answers where the sandbox runs. It may move in between; what can be asked twice is asked again,
   * and the rest by whoever sent it.
   */
  private CompletionStage<HttpResponse> findSandbox(
      HttpRequest request,
      String id,
      Function<String, CompletionStage<HttpResponse>> here,
      int attempts) {
    if (neighbours.areNone()) {
      return here.apply(id);
    }
    return sandboxes
        .where(id)
        .thenCompose(
            server ->
                neighbours.isSelf(server) ? here.apply(id) : neighbours.passOn(request, server))
        .exceptionallyCompose(
            failure ->
                attempts > 1
                        && request.method().equals(HttpMethods.GET)
                        && causeOf(failure) instanceof SandboxException refused
                        && refused.kind() == SandboxException.Kind.MOVED
                    ? findSandbox(request, id, here, attempts - 1)
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletionStage<HttpResponse> letIntoSandbox(
      Endpoint endpoint,
      HttpRequest request,
      Map<String, String> variables,
      String id,
      @Nullable String token,
      boolean isOfServer) {
    return sandboxes
        .<Description>ask(id, SandboxProtocol.Describe::new)
        .thenCompose(
            description -> {
              Role role = isOfServer ? Role.TRAINER : roleOf(token, description);
              if (endpoint.access() == Access.TRAINER && role != Role.TRAINER) {
                throw new Problem(
                    StatusCodes.FORBIDDEN, "this request requires the sandbox's trainer token");
              }
              return endpoint
                  .handler()
                  .handle(call(request, variables, role, description))
                  .thenApply(response -> withDivergence(response, description));
            })
        .exceptionallyCompose(
            failure -> {
              if (!SandboxException.caused(failure, SandboxException.Kind.UNREADABLE)
                  || !SandboxEndpoints.isDeletion(endpoint)) {
                return CompletableFuture.failedFuture(failure);
              }
              // Not even the sandbox's tokens can be read, so access to the server decides.
              if (!isOfServer && !serverKey.isEmpty()) {
                throw unknownToken(token);
              }
              return endpoint.handler().handle(call(request, variables, Role.TRAINER, null));
            });
  }

  private static HttpResponse withDivergence(HttpResponse response, Description sandbox) {
    return sandbox
        .status()
        .divergence()
        .map(text -> response.addHeader(RawHeader.create("X-Skew-Divergence", text)))
        .orElse(response);
  }

  private Call call(
      HttpRequest request,
      Map<String, String> variables,
      Role role,
      @Nullable Description description) {
    return new Call(
        request, variables, role, description, settings.limits().bodyBytes(), materializer);
  }

  private Role roleOf(@Nullable String token, Description sandbox) {
    if (token == null) {
      if (!serverKey.isEmpty()) {
        throw unknownToken(null);
      }
      return sandbox.plan().isDrill() ? Role.ON_CALL : Role.TRAINER;
    }
    boolean isTrainer = Token.matches(token, sandbox.plan().keys().trainer());
    boolean isOnCall = Token.matches(token, sandbox.plan().keys().onCall());
    if (!isTrainer && !isOnCall) {
      throw unknownToken(token);
    }
    return isTrainer ? Role.TRAINER : Role.ON_CALL;
  }

  private static Problem unknownToken(@Nullable String token) {
    return new Problem(
        StatusCodes.UNAUTHORIZED,
        token == null
            ? "missing token; send the header Authorization: Bearer TOKEN"
            : "invalid token");
  }

  private static Throwable causeOf(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  private HttpResponse refusal(HttpRequest request, String requestId, Throwable failure) {
    Throwable cause = causeOf(failure);
    request.discardEntityBytes(materializer);
    Problem problem =
        problemOf(SandboxException.in(cause).map(Throwable.class::cast).orElse(cause));
    if (problem == null) {
      LOG.atError().addKeyValue("request", requestId).setCause(cause).log("request failed");
      problem =
          new Problem(
              StatusCodes.INTERNAL_SERVER_ERROR,
              "internal error; see the server log for request ID " + requestId);
    }
    HttpResponse response = Bodies.problem(problem);
    if (problem.more().get("allow") instanceof String allowed) {
      response = response.addHeader(RawHeader.create("Allow", allowed));
    }
    return problem.status().equals(StatusCodes.UNAUTHORIZED)
        ? response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"skew\""))
        : response;
  }

  private @Nullable Problem problemOf(Throwable cause) {
    if (cause instanceof Problem known) {
      return known;
    }
    if (cause instanceof SandboxException refused) {
      return new Problem(
          switch (refused.kind()) {
            case UNKNOWN -> StatusCodes.NOT_FOUND;
            case MALFORMED -> StatusCodes.BAD_REQUEST;
            case CONFLICT, UNREADABLE -> StatusCodes.CONFLICT;
            case MOVED, UNSTORED, UNAVAILABLE -> StatusCodes.SERVICE_UNAVAILABLE;
            case BROKEN -> StatusCodes.INTERNAL_SERVER_ERROR;
          },
          String.valueOf(refused.getMessage()));
    }
    if (cause instanceof EntityStreamSizeException big) {
      return new Problem(
              StatusCodes.CONTENT_TOO_LARGE, "the request body exceeds " + big.limit() + " bytes")
          .with("limit", big.limit());
    }
    if (cause instanceof IllegalUriException bad) {
      return Problem.badRequest("invalid URL or form data: " + bad.info().summary());
    }
    if (cause instanceof TimeoutException) {
      return new Problem(
          StatusCodes.SERVICE_UNAVAILABLE,
          "the request timed out and its outcome is unknown; retry, using the same id for a"
              + " command");
    }
    return null;
  }
}
