package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;

/** Validates JSON against the schemas of openapi.yaml. */
public final class Contract {

  private Contract() {}

  /** The errors of a body under a named response. */
  public static List<String> errors(String response, JsonNode body) {
    return errors(
        OpenApi.get()
            .document()
            .at("/components/responses/" + response + "/content/application~1json/schema"),
        body.toString());
  }

  public static List<String> errors(JsonNode schema, String body) {
    ObjectNode root = schema.deepCopy();
    root.set("$defs", OpenApi.get().document().at("/components/schemas").deepCopy());
    forbidAdditionalProperties(root);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(root.toString().replace("#/components/schemas/", "#/$defs/"), InputFormat.JSON)
        .validate(body, InputFormat.JSON)
        .stream()
        .map(Error::toString)
        .toList();
  }

  /** Stricter than the published schema: an undocumented field is an error. */
  private static void forbidAdditionalProperties(JsonNode schema) {
    if (schema instanceof ObjectNode object
        && object.path("properties").isObject()
        && !object.has("additionalProperties")) {
      object.put("additionalProperties", false);
    }
    schema.forEach(Contract::forbidAdditionalProperties);
  }
}
