package dev.skew.serve.http;

import java.time.Duration;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;

/** How HTTP itself is spoken: what the library would refuse by itself becomes a problem as well. */
final class Protocol {

  /** Reports and forks live through a history once more. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int MAX_URI_BYTES = 8192;

  private Protocol() {}

  static ServerSettings settings(ActorSystem<?> system) {
    ServerSettings usual = ServerSettings.create(Adapter.toClassic(system));
    return usual
        .withParsingErrorHandler(Unreadable.class.getName())
        .withParserSettings(usual.getParserSettings().withMaxUriLength(MAX_URI_BYTES))
        .withTimeouts(usual.getTimeouts().withIdleTimeout(scala(PATIENCE.plusMinutes(1))));
  }

  private static scala.concurrent.duration.FiniteDuration scala(Duration duration) {
    return scala.jdk.javaapi.DurationConverters.toScala(duration);
  }

  static Route refusingInWords(Supplier<Route> route) {
    RejectionHandler inWords =
        RejectionHandler.defaultHandler()
            .mapRejectionResponse(
                refused ->
                    refused.entity() instanceof HttpEntity.Strict text
                        ? Bodies.problem(
                            new Problem(
                                refused.status(),
                                text.getData().utf8String().replaceAll("\\s+", " ")))
                        : refused);
    return Directives.handleRejections(
        inWords, () -> Directives.withRequestTimeout(PATIENCE, request -> tooSlow(), route));
  }

  private static HttpResponse tooSlow() {
    return Bodies.problem(
        new Problem(
            StatusCodes.SERVICE_UNAVAILABLE,
            "the request timed out after " + PATIENCE.toMinutes() + " minutes"));
  }

  /** What cannot even be read as a request. */
  static final class Unreadable extends ParsingErrorHandler {

    @Override
    public HttpResponse handle(
        StatusCode status,
        ErrorInfo error,
        LoggingAdapter log,
        org.apache.pekko.http.scaladsl.settings.ServerSettings settings) {
      return Bodies.problem(new Problem(status, error.summary()));
    }
  }
}
