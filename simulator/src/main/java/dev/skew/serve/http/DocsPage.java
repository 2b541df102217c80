package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The description of every route as one page that needs nothing from elsewhere. */
final class DocsPage {

  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  private final OpenApi api;
  private final StringBuilder page = new StringBuilder();

  private DocsPage(OpenApi api) {
    this.api = api;
  }

  static String of(OpenApi api) {
    return new DocsPage(api).write();
  }

  /** One thing that can be asked, with what its path says for all of its methods. */
  private record Operation(String method, String path, JsonNode onPath, JsonNode own) {}

  private String write() {
    JsonNode info = api.document().path("info");
    add(
        "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>%s</title>",
        info, "title");
    page.append("<meta name=\"viewport\" content=\"width=device-width\"><style>")
        .append(style("docs.css"))
        .append("</style>\n<nav>");
    for (JsonNode tag : api.document().path("tags")) {
      add("<h2><a href=\"#%s\">", tag, "name").add("%s</a></h2>", tag, labelField(tag));
      for (Operation each : operations(tag)) {
        add("<a href=\"#%s\">", each.own(), "operationId").add("%s</a>", each.own(), "summary");
      }
    }
    add("</nav>\n<main><h1>%s</h1>", info, "title").text(info);
    page.append("<p>OpenAPI document: <a href=\"openapi.json\">openapi.json</a>.</p>\n");
    tokens();
    for (JsonNode tag : api.document().path("tags")) {
      add("<section><h2 id=\"%s\">", tag, "name").add("%s</h2>", tag, labelField(tag)).text(tag);
      operations(tag).forEach(this::operation);
      page.append("</section>\n");
    }
    return page.append("</main></html>\n").toString();
  }

  /** Generated clients derive class names from a tag's name, so its label is separate. */
  private static String labelField(JsonNode tag) {
    return tag.has("x-displayName") ? "x-displayName" : "name";
  }

  private void tokens() {
    page.append(
        "<h2 id=\"tokens\">Tokens</h2><p>Send a token in the header <code>Authorization: Bearer"
            + " TOKEN</code>. The examples read the token from <code>$TOKEN</code> and the"
            + " server URL from <code>$BASE</code>.</p><dl>");
    for (Map.Entry<String, JsonNode> each :
        api.document().at("/components/securitySchemes").properties()) {
      page.append("<dt>").append(role(each.getKey())).append("<dd>");
      text(each.getValue());
    }
    page.append("</dl>\n");
  }

  private List<Operation> operations(JsonNode tag) {
    List<Operation> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : api.document().path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        if (method.getValue().path("tags").path(0).equals(tag.path("name"))) {
          all.add(
              new Operation(method.getKey(), path.getKey(), path.getValue(), method.getValue()));
        }
      }
    }
    return all;
  }

  private void operation(Operation operation) {
    add("<article id=\"%s\">", operation.own(), "operationId");
    add("<h3>%s</h3>", operation.own(), "summary");
    page.append("<p class=\"route\"><b class=\"%s\">".formatted(operation.method()))
        .append(operation.method().toUpperCase(Locale.ROOT))
        .append("</b> <code>")
        .append(escaped(operation.path()).replaceAll("(\\{\\w+})", "<i>$1</i>"))
        .append("</code> ")
        .append(roles(operation.own().path("security")))
        .append("</p>");
    text(operation.own());
    parameters(operation);
    JsonNode body = operation.own().path("requestBody").path("content");
    for (JsonNode content : body) {
      fields("Request body", content.path("schema"));
    }
    examples(operation, body);
    page.append("<h4>Responses</h4><dl>");
    operation
        .own()
        .path("responses")
        .properties()
        .forEach(each -> answer(each.getKey(), each.getValue()));
    page.append("</dl></article>\n");
  }

  private static String roles(JsonNode security) {
    List<String> roles = new ArrayList<>();
    security.forEach(each -> each.fieldNames().forEachRemaining(name -> roles.add(role(name))));
    return roles.isEmpty()
        ? "<small>public</small>"
        : roles.stream().map("<small>%s</small>"::formatted).collect(Collectors.joining(" "));
  }

  private static String role(String scheme) {
    return scheme.equals("onCall") ? "on-call" : escaped(scheme);
  }

  private void parameters(Operation operation) {
    List<JsonNode> all = new ArrayList<>();
    operation.onPath().path("parameters").forEach(all::add);
    operation.own().path("parameters").forEach(all::add);
    if (all.isEmpty()) {
      return;
    }
    page.append("<h4>Parameters</h4><table>");
    for (JsonNode each : all) {
      JsonNode parameter = api.resolved(each);
      String in = parameter.path("in").asText();
      row(
          parameter.path("name").asText(),
          in.equals("path") ? "" : in,
          parameter,
          api.resolved(parameter.path("schema")));
    }
    page.append("</table>");
  }

  private void fields(String title, JsonNode given) {
    JsonNode schema = api.resolved(given);
    if (schema.path("properties").isEmpty()) {
      return;
    }
    List<String> required = new ArrayList<>();
    schema.path("required").forEach(each -> required.add(each.asText()));
    page.append("<h4>").append(title).append("</h4><table>");
    for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
      JsonNode field = api.resolved(each.getValue());
      row(each.getKey(), required.contains(each.getKey()) ? "" : "optional", field, field);
    }
    page.append("</table>");
  }

  private void row(String name, String note, JsonNode described, JsonNode schema) {
    page.append("<tr><th><code>").append(escaped(name)).append("</code><td><small>");
    page.append(escaped(type(schema)))
        .append("</small> <small>")
        .append(note)
        .append("</small><td>");
    text(described);
    if (schema.has("default")) {
      add("<small>default: %s</small>", schema, "default");
    }
  }

  private String type(JsonNode schema) {
    JsonNode type = schema.path("type");
    if (schema.has("enum")) {
      return words(schema.path("enum"));
    }
    if (type.isArray()) {
      return words(type);
    }
    JsonNode items = api.resolved(schema.path("items"));
    return items.path("type").isTextual()
        ? "array of " + type(items)
        : type.asText(schema.path("const").asText());
  }

  private static String words(JsonNode list) {
    List<String> words = new ArrayList<>();
    list.forEach(each -> words.add(each.asText()));
    return String.join(", ", words);
  }

  private void examples(Operation operation, JsonNode body) {
    JsonNode examples = body.path("application/json").path("examples");
    if (examples.isEmpty() && operation.method().equals("get")) {
      curl("", operation, "");
    }
    for (JsonNode example : examples) {
      curl(example.path("summary").asText(), operation, json(example.path("value")));
    }
  }

  /** Whoever has set BASE and TOKEN can paste it. */
  private void curl(String title, Operation operation, String body) {
    if (!title.isEmpty()) {
      page.append("<h4>").append(escaped(title)).append("</h4>");
    }
    String path = operation.path();
    for (JsonNode each : operation.onPath().path("parameters")) {
      JsonNode parameter = api.resolved(each);
      path =
          path.replace(
              "{" + parameter.path("name").asText() + "}", parameter.path("example").asText("up"));
    }
    page.append("<pre>curl ");
    if (!operation.own().path("security").isEmpty()) {
      page.append("-H \"Authorization: Bearer $TOKEN\" ");
    }
    page.append("$BASE").append(escaped(path));
    if (!body.isEmpty()) {
      page.append(" -d '").append(escaped(body)).append('\'');
    }
    page.append("</pre>");
  }

  private static String json(JsonNode value) {
    try {
      String line = value.toString();
      return line.length() < 60 ? line : JSON.writeValueAsString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(String status, JsonNode given) {
    JsonNode response = api.resolved(given);
    page.append("<dt>").append(status).append("<dd>");
    text(response);
    JsonNode schema = response.path("content").path("application/json").path("schema");
    if (!api.resolved(schema).path("properties").isEmpty()) {
      page.append("<details><summary>Fields</summary>");
      fields("", schema);
      page.append("</details>");
    }
  }

  private DocsPage add(String format, JsonNode node, String field) {
    page.append(format.formatted(escaped(node.path(field).asText())));
    return this;
  }

  /** A description with paragraphs, code and links, as far as ours have them. */
  private void text(JsonNode described) {
    for (String paragraph : described.path("description").asText().split("\n\n", -1)) {
      if (!paragraph.isBlank()) {
        page.append("<p>")
            .append(
                escaped(paragraph)
                    .replaceAll("`([^`]+)`", "<code>$1</code>")
                    .replaceAll("\\[([^]]+)]\\((https:[^)]+)\\)", "<a href=\"$2\">$1</a>"))
            .append("</p>");
      }
    }
  }

  static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** A style sheet that comes with the program. */
  static String style(String file) {
    try (InputStream in =
        Objects.requireNonNull(DocsPage.class.getClassLoader().getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
