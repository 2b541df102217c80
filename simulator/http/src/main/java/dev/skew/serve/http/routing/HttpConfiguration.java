package dev.skew.serve.http.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.io.Inet;
import scala.jdk.javaapi.CollectionConverters;

/** Configures Pekko HTTP and converts its own rejections to problem responses. */
public final class HttpConfiguration {

  /** Long, because reports and forks replay a run. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);

  private static final int MAX_URI_BYTES = 8192;

  private HttpConfiguration() {}

  public static ServerSettings settings(ActorSystem<?> system, ClientSockets clients) {
    ServerSettings defaults = ServerSettings.create(Adapter.toClassic(system));
    List<Inet.SocketOption> options = new ArrayList<>(List.of(clients));
    defaults.getSocketOptions().forEach(options::add);
    return defaults
        .withSocketOptions(options)
        .withRemoteAddressAttribute(true)
        .withParsingErrorHandler(MalformedRequestHandler.class.getName())
        .withParserSettings(
            defaults
                .getParserSettings()
                .withMaxUriLength(MAX_URI_BYTES)
                // Kubernetes clients send values that the grammar of these headers does not allow.
                .withIgnoreIllegalHeaderFor(
                    CollectionConverters.asScala(
                            List.of("accept", "sec-websocket-protocol", "user-agent"))
                        .toList())
                // Prometheus accepts unescaped brackets, braces and quotes.
                .withUriParsingMode(Uri.RELAXED))
        .withTimeouts(
            defaults.getTimeouts().withIdleTimeout(scala(REQUEST_TIMEOUT.plusMinutes(1))));
  }

  private static scala.concurrent.duration.FiniteDuration scala(Duration duration) {
    return scala.jdk.javaapi.DurationConverters.toScala(duration);
  }

  public static Route withProblemResponses(Supplier<Route> route) {
    RejectionHandler handler =
        RejectionHandler.defaultHandler()
            .mapRejectionResponse(
                rejection ->
                    rejection.entity() instanceof HttpEntity.Strict text
                        ? Bodies.problem(
                            new HttpProblem(
                                rejection.status(),
                                text.getData().utf8String().replaceAll("\\s+", " ")))
                        : rejection);
    return Directives.handleRejections(
        handler,
        () -> Directives.withRequestTimeout(REQUEST_TIMEOUT, request -> timeoutResponse(), route));
  }

  private static HttpResponse timeoutResponse() {
    return Bodies.problem(
        HttpProblem.unavailable(
            "the request timed out after " + REQUEST_TIMEOUT.toMinutes() + " minutes"));
  }

  /** Handles requests that cannot be parsed. */
  static final class MalformedRequestHandler extends ParsingErrorHandler {

    @Override
    public HttpResponse handle(
        StatusCode status,
        ErrorInfo error,
        LoggingAdapter log,
        org.apache.pekko.http.scaladsl.settings.ServerSettings settings) {
      return Bodies.problem(new HttpProblem(status, error.summary()));
    }
  }
}
