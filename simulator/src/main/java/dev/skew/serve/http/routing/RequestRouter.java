package dev.skew.serve.http.routing;

import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.sandbox.AccessTokens;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.Sandboxes;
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

/** Routes requests, authenticates callers and maps failures to problem responses. */
public final class RequestRouter {

  private static final Logger LOG = LoggerFactory.getLogger(RequestRouter.class);

  private static final String BEARER = "Bearer ";
  private static final String REQUEST_ID = "X-Request-Id";

  /** The maximum number of attempts to reach a sandbox that is moving between servers. */
  private static final int MAX_ATTEMPTS = 3;

  private final List<Endpoint> endpoints;
  private final Sandboxes sandboxes;
  private final ClusterPeers peers;
  private final HttpSettings settings;
  private final Materializer materializer;
  private final String serverTokenHash;
  private final ServerMetrics metrics;

  public RequestRouter(
      List<Endpoint> endpoints,
      Sandboxes sandboxes,
      ClusterPeers peers,
      HttpSettings settings,
      ServerMetrics metrics,
      Materializer materializer) {
    this.metrics = metrics;
    this.endpoints = List.copyOf(endpoints);
    this.sandboxes = sandboxes;
    this.peers = peers;
    this.settings = settings;
    this.materializer = materializer;
    this.serverTokenHash = settings.token().isEmpty() ? "" : AccessTokens.hash(settings.token());
  }

  public CompletionStage<HttpResponse> handle(HttpRequest request) {
    long startNanos = System.nanoTime();
    String id =
        request
            .getHeader(REQUEST_ID)
            .map(HttpHeader::value)
            .filter(given -> given.matches("[\\w.-]{1,64}"))
            .orElseGet(() -> Long.toString(System.nanoTime(), Character.MAX_RADIX));
    AtomicReference<String> route = new AtomicReference<>("none");
    return dispatch(
            request.removeHeader(REQUEST_ID).addHeader(RawHeader.create(REQUEST_ID, id)), route)
        .exceptionally(failure -> errorResponse(request, id, failure))
        .thenApply(
            response -> {
              metrics.recordRequest(
                  request.method().value(),
                  Objects.requireNonNull(route.get()),
                  response.status().intValue(),
                  System.nanoTime() - startNanos);
              LOG.atInfo()
                  .addKeyValue("request", id)
                  .addKeyValue("status", response.status().intValue())
                  .addKeyValue("millis", (System.nanoTime() - startNanos) / 1_000_000)
                  .log("{} {}", request.method().value(), request.getUri().path());
              return response.removeHeader(REQUEST_ID).addHeader(RawHeader.create(REQUEST_ID, id));
            });
  }

  private CompletionStage<HttpResponse> dispatch(
      HttpRequest request, AtomicReference<String> route) {
    try {
      checkOriginAndHost(request);
      List<String> segments = Endpoint.segments(request.getUri());
      List<Endpoint> otherMethods = new ArrayList<>();
      for (Endpoint each : endpoints) {
        Optional<Map<String, String>> variables = each.match(segments);
        if (variables.isPresent() && each.method().equals(request.method())) {
          route.set(each.path());
          return authenticate(each, request, variables.get());
        }
        variables.ifPresent(matched -> otherMethods.add(each));
      }
      throw otherMethods.isEmpty()
          ? HttpProblem.notFound("unknown route; see /docs for the API reference")
          : methodNotAllowed(request, otherMethods);
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private static HttpProblem methodNotAllowed(HttpRequest request, List<Endpoint> otherMethods) {
    String allowed =
        otherMethods.stream()
            .map(each -> each.method().value())
            .sorted()
            .collect(Collectors.joining(", "));
    return new HttpProblem(
            StatusCodes.METHOD_NOT_ALLOWED,
            "method %s is not allowed; use %s".formatted(request.method().value(), allowed))
        .with("allow", allowed);
  }

  /** Checks the Origin and Host headers to block cross-site requests and DNS rebinding. */
  private void checkOriginAndHost(HttpRequest request) {
    String host = request.getHeader("Host").map(HttpHeader::value).orElse("");
    String origin = request.getHeader("Origin").map(HttpHeader::value).orElse(null);
    if (origin != null
        && !origin.replaceFirst("^https?://", "").equals(host)
        && !settings.allowedOrigins().contains(origin)) {
      throw new HttpProblem(
          StatusCodes.FORBIDDEN,
          "origin " + origin + " is not allowed; add it to skew.http.allowed-origins");
    }
    if (serverTokenHash.isEmpty() && !host.matches("(localhost|127\\.[\\d.]+|\\[::1])(:\\d+)?|")) {
      throw new HttpProblem(
          StatusCodes.FORBIDDEN,
          "a server without a token only accepts requests for localhost, got Host " + host);
    }
  }

  private CompletionStage<HttpResponse> authenticate(
      Endpoint endpoint, HttpRequest request, Map<String, String> variables) {
    @Nullable String token =
        request
            .getHeader("Authorization")
            .map(HttpHeader::value)
            .filter(value -> value.startsWith(BEARER))
            .map(value -> value.substring(BEARER.length()).trim())
            .orElse(null);
    boolean isServerToken =
        token != null && !serverTokenHash.isEmpty() && AccessTokens.matches(token, serverTokenHash);
    if (endpoint.access() == Access.PUBLIC || endpoint.access() == Access.SERVER) {
      if (endpoint.access() == Access.SERVER && !serverTokenHash.isEmpty() && !isServerToken) {
        throw unauthorized(token);
      }
      return endpoint.handler().handle(call(request, variables, CallerRole.TRAINER, null));
    }
    return routeToSandbox(
        request,
        String.valueOf(variables.get("id")),
        id -> authorizeForSandbox(endpoint, request, variables, id, token, isServerToken),
        MAX_ATTEMPTS);
  }

  /**
   * Handles a request on the server that hosts the sandbox. If the sandbox moves, GET requests are
   * retried here, and others by the client.
   */
  private CompletionStage<HttpResponse> routeToSandbox(
      HttpRequest request,
      String id,
      Function<String, CompletionStage<HttpResponse>> localHandler,
      int attempts) {
    if (peers.isStandalone()) {
      return localHandler.apply(id);
    }
    return sandboxes
        .locate(id)
        .thenCompose(
            server ->
                peers.isSelf(server) ? localHandler.apply(id) : peers.forward(request, server))
        .exceptionallyCompose(
            failure ->
                attempts > 1
                        && request.method().equals(HttpMethods.GET)
                        && causeOf(failure) instanceof SandboxException sandboxError
                        && sandboxError.kind() == SandboxException.Kind.MOVED
                    ? routeToSandbox(request, id, localHandler, attempts - 1)
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletionStage<HttpResponse> authorizeForSandbox(
      Endpoint endpoint,
      HttpRequest request,
      Map<String, String> variables,
      String id,
      @Nullable String token,
      boolean isServerToken) {
    return sandboxes
        .<Description>ask(id, SandboxProtocol.Describe::new)
        .thenCompose(
            description -> {
              CallerRole role = isServerToken ? CallerRole.TRAINER : roleOf(token, description);
              if (endpoint.access() == Access.TRAINER && role != CallerRole.TRAINER) {
                throw new HttpProblem(
                    StatusCodes.FORBIDDEN, "this request requires the sandbox's trainer token");
              }
              return endpoint
                  .handler()
                  .handle(call(request, variables, role, description))
                  .thenApply(response -> withDivergence(response, description));
            })
        .exceptionallyCompose(
            failure -> {
              if (!SandboxException.isCauseOf(failure, SandboxException.Kind.UNREADABLE)
                  || !endpoint.deletesSandbox()) {
                return CompletableFuture.failedFuture(failure);
              }
              // The sandbox's tokens are unreadable too, so the server token is required.
              if (!isServerToken && !serverTokenHash.isEmpty()) {
                throw unauthorized(token);
              }
              return endpoint.handler().handle(call(request, variables, CallerRole.TRAINER, null));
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
      CallerRole role,
      @Nullable Description description) {
    return new Call(
        request, variables, role, description, settings.limits().bodyBytes(), materializer);
  }

  private CallerRole roleOf(@Nullable String token, Description sandbox) {
    if (token == null) {
      if (!serverTokenHash.isEmpty()) {
        throw unauthorized(null);
      }
      return sandbox.plan().isDrill() ? CallerRole.ON_CALL : CallerRole.TRAINER;
    }
    boolean isTrainer = AccessTokens.matches(token, sandbox.plan().keys().trainer());
    boolean isOnCall = AccessTokens.matches(token, sandbox.plan().keys().onCall());
    if (!isTrainer && !isOnCall) {
      throw unauthorized(token);
    }
    return isTrainer ? CallerRole.TRAINER : CallerRole.ON_CALL;
  }

  private static HttpProblem unauthorized(@Nullable String token) {
    return new HttpProblem(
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

  private HttpResponse errorResponse(HttpRequest request, String requestId, Throwable failure) {
    Throwable cause = causeOf(failure);
    request.discardEntityBytes(materializer);
    HttpProblem problem =
        problemOf(SandboxException.findIn(cause).map(Throwable.class::cast).orElse(cause));
    if (problem == null) {
      LOG.atError().addKeyValue("request", requestId).setCause(cause).log("request failed");
      problem =
          new HttpProblem(
              StatusCodes.INTERNAL_SERVER_ERROR,
              "internal error; see the server log for request ID " + requestId);
    }
    HttpResponse response = Bodies.problem(problem);
    if (problem.extensions().get("allow") instanceof String allowed) {
      response = response.addHeader(RawHeader.create("Allow", allowed));
    }
    return problem.status().equals(StatusCodes.UNAUTHORIZED)
        ? response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"skew\""))
        : response;
  }

  private @Nullable HttpProblem problemOf(Throwable cause) {
    if (cause instanceof HttpProblem known) {
      return known;
    }
    if (cause instanceof SandboxException sandboxError) {
      return new HttpProblem(
          switch (sandboxError.kind()) {
            case UNKNOWN -> StatusCodes.NOT_FOUND;
            case MALFORMED -> StatusCodes.BAD_REQUEST;
            case CONFLICT, UNREADABLE -> StatusCodes.CONFLICT;
            case MOVED, UNSTORED, UNAVAILABLE -> StatusCodes.SERVICE_UNAVAILABLE;
            case BROKEN -> StatusCodes.INTERNAL_SERVER_ERROR;
          },
          String.valueOf(sandboxError.getMessage()));
    }
    if (cause instanceof EntityStreamSizeException tooLarge) {
      return new HttpProblem(
              StatusCodes.CONTENT_TOO_LARGE,
              "the request body exceeds " + tooLarge.limit() + " bytes")
          .with("limit", tooLarge.limit());
    }
    if (cause instanceof IllegalUriException bad) {
      return HttpProblem.badRequest("invalid URL or form data: " + bad.info().summary());
    }
    if (cause instanceof TimeoutException) {
      return new HttpProblem(
          StatusCodes.SERVICE_UNAVAILABLE,
          "the request timed out and its outcome is unknown; retry, using the same id for a"
              + " command");
    }
    return null;
  }
}
