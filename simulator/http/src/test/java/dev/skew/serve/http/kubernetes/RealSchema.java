package dev.skew.serve.http.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Validates objects against the OpenAPI document of a real API server. Unknown fields are errors.
 */
final class RealSchema {

  private final ObjectNode definitions;
  private final Map<String, String> namesByType = new HashMap<>();
  private final Map<String, Schema> schemas = new HashMap<>();

  RealSchema(RealApiServer server) throws IOException, InterruptedException {
    definitions =
        (ObjectNode)
            RunningServer.json(server.send("GET", "openapi/v2", "application/json", ""))
                .get("definitions");
    definitions.forEachEntry((name, definition) -> prepare(name, (ObjectNode) definition));
  }

  private void prepare(String name, ObjectNode definition) {
    for (JsonNode type : definition.path("x-kubernetes-group-version-kind")) {
      String group = type.get("group").asText();
      namesByType.put(
          (group.isEmpty() ? "" : group + "/")
              + type.get("version").asText()
              + " "
              + type.get("kind").asText(),
          name);
    }
    if (definition.has("properties")) {
      definition.put("additionalProperties", false);
    }
    if (definition.path("format").asText().equals("int-or-string")) {
      definition.removeAll().putArray("type").add("integer").add("string");
    }
  }

  List<String> errors(JsonNode document) {
    String type = document.path("apiVersion").asText("v1") + " " + document.get("kind").asText();
    return schemas.computeIfAbsent(type, this::schema).validate(document).stream()
        .map(error -> type + " " + error)
        .toList();
  }

  private Schema schema(String type) {
    ObjectNode root =
        definitions
            .objectNode()
            .put("$ref", "#/definitions/" + Objects.requireNonNull(namesByType.get(type), type));
    root.set("definitions", definitions);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_4).getSchema(root);
  }
}
