package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import dev.skew.training.exam.Refusal;

/**
 * A tool that a client can call.
 *
 * @param definition its name, description and schema, as the protocol lists them
 */
public record Tool(JsonNode definition, Action action) {

  /** Turns valid arguments into the reply. */
  public interface Action {
    String apply(JsonNode arguments) throws Refusal;
  }

  /** Takes the definition of this name from the JSON resource that is named after a class. */
  public static Tool of(Class<?> group, String name, Action action) {
    String resource = group.getSimpleName() + ".json";
    return JsonText.parse(BundledText.read(group, resource))
        .valueStream()
        .map(definition -> new Tool(definition, action))
        .filter(tool -> tool.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(resource + " does not define " + name));
  }

  public String name() {
    return definition.get("name").asText();
  }

  /** The same tool with a further paragraph in its description. */
  Tool withParagraph(String text) {
    ObjectNode copy = definition.deepCopy();
    copy.put("description", definition.get("description").asText() + "\n\n" + text);
    return new Tool(copy, action);
  }
}
