package dev.skew.serve.http.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.util.List;
import java.util.Map;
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
          "png", "image/png",
          "gif", "image/gif");

  private static final String RETRY_SECONDS = "5";

  private static final String BUILDING =
      """
      <!doctype html><html lang="en"><meta charset="utf-8"><title>Skew</title>
      <meta http-equiv="refresh" content="%s">
      <h1>The manual is being built</h1>
      <p>This page opens it when it is ready, in a minute or two. The same text is in
      <code>docs/index.md</code>.
      </html>
      """
          .formatted(RETRY_SECONDS);

  private final ManualSite site;

  Manual(ManualSite site) {
    this.site = site;
  }

  List<Endpoint> endpoints() {
    return List.of(
        Access.PUBLIC.get("/manual", this::home),
        Access.PUBLIC.get("/manual/{file...}", call -> send(call, call.variable("file"))));
  }

  /** Routes ignore a trailing slash, but the site's scripts need it. */
  private CompletionStage<HttpResponse> home(Call call) {
    return call.request().getUri().path().endsWith("/")
        ? send(call, "index.html")
        : Responses.completed(
            HttpResponse.create()
                .withStatus(StatusCodes.FOUND)
                .addHeader(RawHeader.create("Location", "/manual/")));
  }

  private CompletionStage<HttpResponse> send(Call call, String file) {
    String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
    if (type == null || !file.matches("[\\w@./-]+") || file.contains("..")) {
      return missing();
    }
    byte[] content = site.read(file).orElse(null);
    if (content == null) {
      return missing();
    }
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

  private CompletionStage<HttpResponse> missing() {
    return switch (site.state()) {
      case BUILDING ->
          Responses.completed(
              HttpResponse.create()
                  .withStatus(StatusCodes.SERVICE_UNAVAILABLE)
                  .addHeader(RawHeader.create("Retry-After", RETRY_SECONDS))
                  .addHeader(RawHeader.create("Cache-Control", "no-store"))
                  .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
                  .withEntity(ContentTypes.TEXT_HTML_UTF8, BUILDING));
      case PRESENT -> throw HttpProblem.notFound("unknown page; see /manual/");
      case FAILED ->
          throw HttpProblem.notFound(
              "the manual's site could not be built; see .skew/manual/build.log, or read docs/index.md instead");
      case ABSENT ->
          throw HttpProblem.notFound(
              "this build does not include the manual's site; read docs/index.md instead");
    };
  }
}
