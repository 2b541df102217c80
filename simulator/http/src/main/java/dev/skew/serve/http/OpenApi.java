package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The OpenAPI document. */
public record OpenApi(JsonNode document) {

  private static final String FILE = "openapi.yaml";

  /** Loaded on first use to shorten startup. */
  private static final class Holder {

    static final OpenApi DOCUMENT = read();
  }

  public static OpenApi get() {
    return Holder.DOCUMENT;
  }

  private static OpenApi read() {
    String text = BundledText.read(OpenApi.class, "/" + FILE);
    Object tree = new Load(LoadSettings.builder().build()).loadFromString(text);
    JsonNode document = JsonText.mapper().valueToTree(tree);
    ArrayNode classes = document.withArray("/components/schemas/FaultClass/enum");
    FaultTypes.classes().forEach(each -> classes.add(each.label()));
    document
        .get("paths")
        .forEachEntry(
            (path, item) ->
                item.valueStream()
                    .filter(each -> each.has("responses"))
                    .forEach(operation -> declareSharedErrors(path, operation)));
    return new OpenApi(document);
  }

  /** Adds the errors that arise outside the handler of a route, unless it describes them itself. */
  private static void declareSharedErrors(String path, JsonNode operation) {
    Map<String, String> shared =
        new TreeMap<>(Map.of("400", "BadRequest", "403", "Forbidden", "500", "InternalError"));
    if (!operation.path("security").isEmpty()) {
      shared.put("503", "Unavailable"); // Accounts and sandboxes are read from the journal.
    }
    if (path.startsWith(Endpoint.SANDBOX) || path.startsWith("/api/incidents/")) {
      shared.put("409", "Conflict"); // It can be unreadable, or have reached a limit.
    }
    if (operation.has("requestBody")) {
      shared.putAll(Map.of("408", "SlowBody", "413", "TooLarge"));
    }
    ObjectNode responses = operation.withObjectProperty("responses");
    shared.forEach(
        (status, name) -> {
          // An imitated API reports most errors in the format of its program.
          String response = path.endsWith("/{path}") ? "ImitatedApiError" : name;
          responses.putIfAbsent(
              status, responses.objectNode().put("$ref", "#/components/responses/" + response));
        });
  }

  /** The document of a server whose routes start with a base path, which may be empty. */
  String json(String basePath) {
    ObjectNode served = document.deepCopy();
    served.putArray("servers").addObject().put("url", basePath.isEmpty() ? "/" : basePath);
    return served.toString();
  }

  /** Follows the node's {@code $ref}, if it has one. */
  JsonNode resolve(JsonNode node) {
    JsonNode reference = node.path("$ref");
    return reference.isMissingNode() ? node : document.at(reference.asText().substring(1));
  }
}
