package dev.skew.serve.http.content;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Serves the web UI from the visualizer's JAR. Every route returns the same document, which does
 * client-side routing.
 */
public final class WebUi {

  private static final String RESOURCE_DIRECTORY = "web/";

  /** The routes of the web UI. */
  private static final List<String> ROUTES =
      List.of(
          "/",
          "/course",
          "/debrief",
          "/scenarios",
          "/system",
          "/editor",
          "/incidents",
          "/rules",
          "/team",
          "/people",
          "/sandboxes/{view...}");

  /** The placeholder for the nonce of each response. */
  private static final String NONCE = "%NONCE%";

  /** The start of the attribute from which scripts read the base path. */
  private static final String BASE_PATH = "name=\"base-path\" content=\"";

  /**
   * Allows only same-origin resources; the nonce permits styles that libraries generate in the
   * browser.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'nonce-%s'; connect-src 'self';"
          + " img-src 'self' data: blob:; font-src 'self'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  private static final String WITHOUT_BUNDLE =
      """
      <!doctype html><html lang="en"><meta charset="utf-8"><title>Skew</title>
      <h1>Skew is running without the web UI</h1>
      <p>This build does not include the web UI. Install Node.js 20 or later and npm, then rebuild:
      <code>mvn -pl visualizer,simulator -Dmaven.test.skip=true package</code>.
      <p>The <a href="./docs">HTTP API</a> is available.
      </html>
      """;

  private static final Map<String, String> TYPES =
      Map.of(
          "js", "text/javascript; charset=UTF-8",
          "css", "text/css; charset=UTF-8",
          "svg", "image/svg+xml",
          "woff2", "font/woff2");

  private final SecureRandom random = new SecureRandom();
  private final Optional<String> document =
      read("index.html").map(bytes -> new String(bytes, StandardCharsets.UTF_8));

  public List<Endpoint> all() {
    return Stream.of(
            ROUTES.stream().map(route -> Access.PUBLIC.get(route, this::document)),
            Stream.of(Access.PUBLIC.get("/assets/{file}", this::asset)),
            new Manual(ManualSite.ofThisProgram()).endpoints().stream())
        .flatMap(endpoints -> endpoints)
        .toList();
  }

  private CompletionStage<HttpResponse> document(Call call) {
    byte[] bytes = new byte[16];
    random.nextBytes(bytes);
    String nonce = Base64.getEncoder().encodeToString(bytes);
    // The document has routes of any depth, and the policy forbids a base element.
    String html =
        document
            .orElse(WITHOUT_BUNDLE)
            .replace(NONCE, nonce)
            .replace("=\"./", "=\"" + call.basePath() + "/")
            .replace(BASE_PATH, BASE_PATH + call.basePath());
    return Responses.text("text/html; charset=UTF-8", html)
        .thenApply(
            response ->
                response
                    .addHeader(RawHeader.create("Cache-Control", "no-store"))
                    .addHeader(RawHeader.create("Referrer-Policy", "no-referrer"))
                    .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
                    .addHeader(
                        RawHeader.create("Content-Security-Policy", POLICY.formatted(nonce))));
  }

  /** File names contain a content hash, so assets can be cached indefinitely. */
  private CompletionStage<HttpResponse> asset(Call call) {
    String file = call.variable("file");
    String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
    byte[] content =
        Optional.ofNullable(type)
            .filter(known -> file.matches("[\\w.-]+"))
            .flatMap(known -> read("assets/" + file))
            .orElseThrow(
                () ->
                    HttpProblem.notFound(
                        "unknown asset; reload the web UI, which may have been upgraded"));
    return Responses.completed(
        HttpResponse.create()
            .addHeader(RawHeader.create("Cache-Control", "public, max-age=31536000, immutable"))
            .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
            .withEntity(ContentTypes.parse(type), content));
  }

  private static Optional<byte[]> read(String file) {
    return resource(RESOURCE_DIRECTORY + file);
  }

  static Optional<byte[]> resource(String name) {
    try (InputStream in = WebUi.class.getClassLoader().getResourceAsStream(name)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
