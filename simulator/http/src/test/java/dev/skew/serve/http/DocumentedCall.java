package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A request built from an operation in openapi.yaml and one of its examples.
 *
 * @param route the method and the path template
 * @param path the path with its variables and query parameters filled in
 * @param body empty if there is none
 */
record DocumentedCall(String route, String method, String path, String body, JsonNode operation) {

  /**
   * Every operation, once for each example body.
   *
   * @param variables path variables that override the examples
   */
  static List<DocumentedCall> all(OpenApi api, Map<String, String> variables) {
    List<DocumentedCall> calls = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : api.document().get("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        if (!method.getKey().equals("parameters")) {
          String name = method.getKey().toUpperCase(Locale.ROOT);
          String filled = fill(api, path.getKey(), path.getValue().path("parameters"), variables);
          for (String body : bodies(method.getValue())) {
            calls.add(
                new DocumentedCall(
                    name + " " + path.getKey(), name, filled, body, method.getValue()));
          }
        }
      }
    }
    return calls;
  }

  private static String fill(
      OpenApi api, String template, JsonNode parameters, Map<String, String> variables) {
    String path = template;
    String query = "";
    for (JsonNode each : parameters) {
      JsonNode parameter = api.resolve(each);
      String name = parameter.get("name").asText();
      String example = parameter.get("example").asText();
      if (parameter.get("in").asText().equals("path")) {
        path = path.replace("{" + name + "}", variables.getOrDefault(name, example));
      } else {
        query = "?" + name + "=" + example;
      }
    }
    return path + query;
  }

  private static List<String> bodies(JsonNode operation) {
    JsonNode content = operation.path("requestBody").path("content");
    List<String> bodies = new ArrayList<>();
    content
        .path("application/json")
        .path("examples")
        .forEach(example -> bodies.add(example.get("value").toString()));
    content
        .path("application/x-www-form-urlencoded")
        .path("examples")
        .forEach(example -> bodies.add(form(example.get("value"))));
    return bodies.isEmpty() ? List.of("") : bodies;
  }

  private static String form(JsonNode fields) {
    return fields.properties().stream()
        .map(
            each ->
                each.getKey()
                    + "="
                    + URLEncoder.encode(each.getValue().asText(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }
}
