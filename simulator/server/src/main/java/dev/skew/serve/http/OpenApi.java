package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import dev.skew.world.fault.spi.FaultTypes;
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
    return new OpenApi(document);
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
