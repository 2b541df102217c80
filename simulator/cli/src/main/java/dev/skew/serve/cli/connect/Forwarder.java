package dev.skew.serve.cli.connect;

import com.typesafe.config.ConfigFactory;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.prometheus.ScrapeDocuments;
import dev.skew.serve.sandbox.AccessTokens;
import java.net.URLDecoder;
import java.net.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.util.ByteString;

/**
 * Serves one sandbox on two loopback ports, and adds the user's token to what it passes on.
 *
 * <p>The TLS port has the Kubernetes API at its root, and the drill under {@code /skew}. The plain
 * port has the monitoring APIs and the scrape targets. Each has a secret of its own: that of the
 * plain port is part of a URL, which appears on command lines, so it opens nothing else.
 */
public final class Forwarder implements AutoCloseable {

  /** The APIs on the plain port. */
  public static final List<String> MONITORING = List.of("prometheus", "alertmanager", "jaeger");

  private static final Pattern MONITORING_PATH =
      Pattern.compile(
          "/(?<secret>[^/]+)(?<path>/(?:%s|scrape)(?:/.*)?)"
              .formatted(String.join("|", MONITORING)));
  private static final Pattern DRILL_PATH =
      Pattern.compile("/skew(?<path>/(?:shell|notices|drill.*))");
  private static final Pattern PARENT = Pattern.compile("[/\\\\]\\.\\.([/\\\\;]|$)");

  /** Prometheus accepts these characters, but Java's client does not. */
  private static final Pattern UNESCAPED = Pattern.compile("[{}|^`<>\"\\\\]");

  private static final Pattern REQUEST_HEADERS =
      Pattern.compile("accept|user-agent|impersonate-.+");
  private static final List<String> RESPONSE_HEADERS = List.of("Warning", "Retry-After", "Allow");
  private static final long MAX_BODY_BYTES = 8 << 20;
  private static final Duration BODY_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(1);

  /** A watch can be silent for hours, and Pekko would reorder or drop the types of an Accept. */
  private static final String SETTINGS =
      """
      pekko { loglevel = OFF, stdout-loglevel = OFF, daemonic = on, logger-startup-timeout = 1m }
      pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      pekko.http.server {
        idle-timeout = infinite, request-timeout = infinite, backlog = 256
        parsing { modeled-header-parsing = off, max-uri-length = 8k, uri-parsing-mode = relaxed }
      }
      """;

  private final ActorSystem system =
      ActorSystem.create(
          "connect", ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.load()));
  private final String token = AccessTokens.generate();
  private final String pathSecret = AccessTokens.generate();
  private final RemoteSandbox sandbox;
  private final ServerBinding secure;
  private final ServerBinding plain;

  public Forwarder(RemoteSandbox sandbox, LoopbackCertificate certificate) {
    this.sandbox = sandbox;
    ServerBuilder server = Http.get(system).newServerAt("127.0.0.1", 0);
    plain = server.bind(this::monitoring).toCompletableFuture().join();
    secure =
        server
            .enableHttps(ConnectionContext.httpsServer(certificate.context()))
            .bind(this::cluster)
            .toCompletableFuture()
            .join();
  }

  /** The bearer token of the TLS port. It is worthless anywhere else, and after {@link #close}. */
  public String token() {
    return token;
  }

  public String clusterUrl() {
    return "https://127.0.0.1:" + secure.localAddress().getPort();
  }

  public String monitoringUrl(String api) {
    return plainUrl() + "/" + api;
  }

  /** The configuration of a Prometheus that scrapes the sandbox through the plain port. */
  public String scrapeConfiguration(String sandboxId) {
    return new ScrapeDocuments(sandboxId)
        .configuration(ScrapeDocuments.discoveryUrlVia(plainUrl()), /* tokenFile= */ "");
  }

  private String plainUrl() {
    return "http://127.0.0.1:%d/%s".formatted(plain.localAddress().getPort(), pathSecret);
  }

  private CompletionStage<HttpResponse> cluster(HttpRequest request) {
    String given = request.getHeader("Authorization").map(HttpHeader::value).orElse("");
    if (!AccessTokens.matches(given, AccessTokens.hash("Bearer " + token))) {
      return refuse(request, StatusCodes.UNAUTHORIZED, "use the kubeconfig of skew connect");
    }
    String path = request.getUri().getPathString();
    Matcher drill = DRILL_PATH.matcher(path);
    return exec(request, path)
        .map(CompletableFuture::completedStage)
        .orElseGet(
            () -> forward(request, drill.matches() ? drill.group("path") : "/kubernetes" + path));
  }

  /** Empty for other requests, and for those of web pages, which {@link #forward} refuses. */
  private Optional<HttpResponse> exec(HttpRequest request, String path) {
    Matcher target = PodExec.PATH.matcher(path);
    if (!target.matches() || request.getHeader("Origin").isPresent()) {
      return Optional.empty();
    }
    PodExec exec =
        new PodExec(
            sandbox, target.group("namespace"), target.group("pod"), request.getUri().query());
    Executor blocking = system.dispatchers().lookup("pekko.actor.default-blocking-io-dispatcher");
    return request
        .getAttribute(AttributeKeys.webSocketUpgrade)
        .flatMap(upgrade -> exec.accept(upgrade, blocking));
  }

  private CompletionStage<HttpResponse> monitoring(HttpRequest request) {
    Matcher path = MONITORING_PATH.matcher(request.getUri().getPathString());
    return path.matches()
            && AccessTokens.matches(path.group("secret"), AccessTokens.hash(pathSecret))
        ? forward(request, path.group("path"))
        : refuse(request, StatusCodes.NOT_FOUND, "use an address that skew connect printed");
  }

  private CompletionStage<HttpResponse> forward(HttpRequest request, String path) {
    if (request.getHeader("Origin").isPresent()) {
      return refuse(request, StatusCodes.FORBIDDEN, "web pages cannot use this address");
    }
    // A proxy in front of the server may decode the path and then resolve it.
    if (PARENT.matcher(URLDecoder.decode(path, StandardCharsets.UTF_8)).find()) {
      return refuse(request, StatusCodes.BAD_REQUEST, "the path must not contain ..");
    }
    String query = request.getUri().rawQueryString().map(text -> "?" + text).orElse("");
    String target =
        UNESCAPED.matcher(path + query).replaceAll(found -> RemoteSandbox.segment(found.group()));
    return request
        .entity()
        .withSizeLimit(MAX_BODY_BYTES)
        .toStrict(BODY_TIMEOUT.toMillis(), Long.MAX_VALUE, system)
        .thenCompose(body -> send(request, target, body))
        .exceptionallyCompose(Forwarder::refuseIfTooLarge);
  }

  private CompletionStage<HttpResponse> send(
      HttpRequest request, String target, HttpEntity.Strict body) {
    String unreachable = "skew connect cannot reach " + sandbox.server();
    return sandbox.stream(
            request.method().value(), target, headers(request, body), body.getData().toArray())
        .thenApply(Forwarder::relay)
        .exceptionally(failure -> status(StatusCodes.BAD_GATEWAY, unreachable));
  }

  private static CompletionStage<HttpResponse> refuseIfTooLarge(Throwable failure) {
    if (failure.getCause() instanceof EntityStreamSizeException tooLarge) {
      String message = "the request body exceeds " + tooLarge.limit() + " bytes; send less";
      return CompletableFuture.completedStage(status(StatusCodes.CONTENT_TOO_LARGE, message));
    }
    return CompletableFuture.failedStage(failure);
  }

  private static Map<String, String> headers(HttpRequest request, HttpEntity.Strict body) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (HttpHeader each : request.getHeaders()) {
      if (REQUEST_HEADERS.matcher(each.lowercaseName()).matches()) {
        headers.merge(each.lowercaseName(), each.value(), (first, next) -> first + "," + next);
      }
    }
    if (!body.isKnownEmpty()) {
      headers.put("content-type", body.getContentType().toString());
    }
    return headers;
  }

  /** When the client leaves, Pekko cancels the body, which closes the connection to the server. */
  private static HttpResponse relay(
      java.net.http.HttpResponse<Flow.Publisher<List<ByteBuffer>>> answer) {
    HttpHeaders headers = answer.headers();
    HttpResponse response = HttpResponse.create().withStatus(answer.statusCode());
    for (String name : RESPONSE_HEADERS) {
      for (String value : headers.allValues(name)) {
        response = response.addHeader(RawHeader.create(name, value));
      }
    }
    ContentType type =
        headers
            .firstValue("Content-Type")
            .map(ContentTypes::parse)
            .orElse(ContentTypes.APPLICATION_OCTET_STREAM);
    var body =
        JavaFlowSupport.Source.fromPublisher(answer.body())
            .mapConcat(buffers -> buffers)
            .map(ByteString::fromByteBuffer);
    return response.status().allowsEntity()
        ? response.withEntity(HttpEntities.createChunked(type, body))
        : response;
  }

  private CompletionStage<HttpResponse> refuse(HttpRequest request, StatusCode code, String text) {
    request.discardEntityBytes(system);
    return CompletableFuture.completedStage(status(code, text));
  }

  /** An error as a Kubernetes Status, whose message kubectl prints. */
  private static HttpResponse status(StatusCode code, String message) {
    return Bodies.json(
        code,
        json ->
            json.put("kind", "Status")
                .put("apiVersion", "v1")
                .put("status", "Failure")
                .put("message", message)
                .put("reason", code.reason().replace(" ", ""))
                .put("code", code.intValue()));
  }

  @Override
  public void close() {
    secure
        .terminate(SHUTDOWN_GRACE)
        .thenCombine(plain.terminate(SHUTDOWN_GRACE), (first, second) -> system.terminate())
        .thenCompose(terminating -> system.getWhenTerminated())
        .toCompletableFuture()
        .join();
  }
}
