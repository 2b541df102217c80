package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import java.util.function.Function;

/**
 * One tool of an author.
 *
 * @param definition its name, description and schema, as the protocol lists them
 * @param action turns valid arguments into the reply, or throws a {@link
 *     dev.skew.runs.input.BadInputException} with what the caller has to change
 */
record Tool(JsonNode definition, Function<JsonNode, String> action) {

  /** Takes the definition of this name from a resource that lists definitions. */
  static Tool of(String resource, String name, Function<JsonNode, String> action) {
    return JsonText.parse(BundledText.read(Tool.class, resource))
        .valueStream()
        .map(definition -> new Tool(definition, action))
        .filter(tool -> tool.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(resource + " does not define " + name));
  }

  String name() {
    return definition.get("name").asText();
  }
}
