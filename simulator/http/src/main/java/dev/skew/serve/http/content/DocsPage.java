package dev.skew.serve.http.content;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.handbook.Handbook.Page;
import dev.skew.serve.http.content.OperationsHtml.Tab;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** The API reference, which is Swagger UI from its WebJar, and the pages that reports name. */
public final class DocsPage {

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
          + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private DocsPage() {}

  public static List<Endpoint> endpoints() {
    return List.of(
        Access.PUBLIC.get("/docs", call -> send("text/html", "docs.html")),
        Access.PUBLIC.get("/docs/{file}", call -> asset(call.variable("file"))),
        Access.PUBLIC.get(
            "/docs/checks/{page}", call -> explanation("checks", call.variable("page"))),
        Access.PUBLIC.get(
            "/docs/verdicts/{page}", call -> explanation("verdicts", call.variable("page"))));
  }

  private static CompletionStage<HttpResponse> explanation(String folder, String file) {
    String name = file.replaceFirst("\\.md$", "");
    String resource = "/" + folder + "/" + name + ".md";
    if (!name.matches("[a-z0-9-]+|README") || DocsPage.class.getResource(resource) == null) {
      throw HttpProblem.notFound("unknown page; see /docs/" + folder + "/README");
    }
    Page page = new Page(name, name, BundledText.read(DocsPage.class, resource));
    List<Tab> tabs = List.of(new Tab("README", "All " + folder, name.equals("README")));
    return Responses.text("text/html; charset=UTF-8", OperationsHtml.of(page, tabs, ""));
  }

  private static CompletionStage<HttpResponse> asset(String file) {
    return switch (file) {
      case "docs.js" -> send("text/javascript", file);
      case "swagger-ui-bundle.js" -> send("text/javascript", webJarDirectory() + file);
      case "swagger-ui.css" -> send("text/css", webJarDirectory() + file);
      default -> throw HttpProblem.notFound("unknown asset; reload /docs");
    };
  }

  private static String webJarDirectory() {
    try (InputStream in = open("/META-INF/maven/org.webjars/swagger-ui/pom.properties")) {
      Properties pom = new Properties();
      pom.load(in);
      return "/META-INF/resources/webjars/swagger-ui/" + pom.getProperty("version") + "/";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static CompletionStage<HttpResponse> send(String type, String resource) {
    try (InputStream in = open(resource)) {
      return Responses.completed(
          HttpResponse.create()
              .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
              .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
              .withEntity(ContentTypes.parse(type + "; charset=UTF-8"), in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InputStream open(String resource) {
    return Objects.requireNonNull(DocsPage.class.getResourceAsStream(resource), resource);
  }
}
