package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Fails any test that receives a status or a media type which the OpenAPI document does not
 * declare.
 */
public final class DeclaredResponses {

  private record Route(String template, Pattern pattern, JsonNode operations) {}

  private static final List<Route> ROUTES =
      OpenApi.get()
          .document()
          .get("paths")
          .propertyStream()
          .map(path -> new Route(path.getKey(), pattern(path.getKey()), path.getValue()))
          .toList();

  private DeclaredResponses() {}

  private static Pattern pattern(String template) {
    return Pattern.compile(template.replace("{path}", ".+").replaceAll("\\{\\w+}", "[^/]+"));
  }

  /** Requests for the web UI and for unknown routes have no operation, and always pass. */
  public static HttpResponse<String> check(HttpResponse<String> response) {
    String method = response.request().method().toLowerCase(Locale.ROOT);
    String path = response.request().uri().getRawPath();
    ROUTES.stream()
        .filter(route -> route.operations().has(method) && route.pattern().matcher(path).matches())
        .findFirst()
        .ifPresent(
            route ->
                check(
                    method + " " + route.template(),
                    route.operations().get(method).get("responses"),
                    response));
    return response;
  }

  private static void check(String operation, JsonNode responses, HttpResponse<String> actual) {
    String status = Integer.toString(actual.statusCode());
    assertThat(responses.fieldNames())
        .toIterable()
        .as("the statuses of %s in openapi.yaml", operation)
        .contains(status);
    if (!actual.body().isEmpty()) {
      String type = actual.headers().firstValue("Content-Type").orElseThrow().split(";", 2)[0];
      assertThat(OpenApi.get().resolve(responses.get(status)).path("content").fieldNames())
          .toIterable()
          .as("the media types of %s with %s in openapi.yaml", operation, status)
          .contains(type);
    }
  }
}
