package dev.skew.serve.http.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Serves the site that the visualizer module generates from the manual's Markdown. */
final class Manual {

  /** The placeholder in generated files for the site's path, which only the server knows. */
  private static final String BASE = "/__manual__/";

  /** Allows inline styles, with which the generator colors code. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
          + " connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=UTF-8",
          "js", "text/javascript; charset=UTF-8",
          "css", "text/css; charset=UTF-8",
          "txt", "text/plain; charset=UTF-8",
          "svg", "image/svg+xml",
          "png", "image/png");

  private Manual() {}

  static List<Endpoint> endpoints() {
    return List.of(
        Access.PUBLIC.get("/manual", Manual::home),
        Access.PUBLIC.get("/manual/{file...}", call -> send(call, call.variable("file"))));
  }

  /** Routes ignore a trailing slash, but the site's scripts need it. */
  private static CompletionStage<HttpResponse> home(Call call) {
    return call.request().getUri().path().endsWith("/")
        ? send(call, "index.html")
        : Responses.completed(
            HttpResponse.create()
                .withStatus(StatusCodes.FOUND)
                .addHeader(RawHeader.create("Location", "/manual/")));
  }

  private static CompletionStage<HttpResponse> send(Call call, String file) {
    String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
    if (type == null || !file.matches("[\\w@./-]+") || file.contains("..")) {
      throw notFound();
    }
    byte[] content = read(file).orElseThrow(Manual::notFound);
    if (type.startsWith("text/")) {
      content =
          new String(content, UTF_8).replace(BASE, call.basePath() + "/manual/").getBytes(UTF_8);
    }
    // The names of assets contain a content hash.
    String caching = file.startsWith("assets/") ? "public, max-age=31536000" : "no-cache";
    return Responses.completed(
        HttpResponse.create()
            .addHeader(RawHeader.create("Cache-Control", caching))
            .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
            .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
            .withEntity(ContentTypes.parse(type), content));
  }

  private static HttpProblem notFound() {
    return HttpProblem.notFound(
        read("index.html").isPresent()
            ? "unknown page; see /manual/"
            : "this build does not include the manual's site; read docs/index.md instead");
  }

  private static Optional<byte[]> read(String file) {
    return WebUi.resource("manual/" + file);
  }
}
