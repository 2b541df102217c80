package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.generator.impl.module.EnumModule;
import dev.skew.alerts.Answers;
import dev.skew.alerts.TuneOptions;
import dev.skew.kernel.text.JsonText;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Option;

/** The schemas of HTTP and MCP match {@link TuneOptions}; {@code .ci/update} regenerates them. */
class TuneSchemasTest {

  private static final Path OPEN_API =
      Checkout.path("simulator/http/src/main/resources/openapi.yaml");
  private static final Path MAP_TOOL =
      Checkout.path("simulator/mcp/src/main/resources/dev/skew/serve/agent/author/MapTools.json");

  private static final String START = "        # Generated from TuneOptions by .ci/update.\n";
  private static final String END = "        # End of the generated properties.\n";

  /** The tool's definition has each argument on one line. */
  private static final Pattern ARGUMENT = Pattern.compile("(?m)^( {8}\"(\\w+)\": )(\\{.*\\})");

  private final JsonNode properties = generateProperties();

  @Test
  void openApiListsEveryOption() throws IOException {
    String text = Files.readString(OPEN_API);
    String generated =
        properties
            .propertyStream()
            .map(each -> "        %s: %s\n".formatted(each.getKey(), each.getValue()))
            .collect(Collectors.joining());

    ExpectedText.assertFile(
        OPEN_API,
        text.substring(0, text.indexOf(START))
            + START
            + generated
            + text.substring(text.indexOf(END)));
  }

  @Test
  void theMapToolDescribesTheOptionsThatItOffers() throws IOException {
    String generated =
        ARGUMENT
            .matcher(Files.readString(MAP_TOOL))
            .replaceAll(
                line ->
                    Matcher.quoteReplacement(
                        line.group(1) + argument(line.group(2), line.group(3))));

    ExpectedText.assertFile(MAP_TOOL, generated);
  }

  @Test
  void noSharedDescriptionNamesAFlag() {
    assertThat(properties.findValuesAsText("description"))
        .hasSize(properties.size())
        .noneMatch(description -> description.contains("--"));
  }

  /** The tool keeps its own limits and default, and its arguments that are not options. */
  private String argument(String name, String schema) {
    if (!properties.has(name)) {
      return schema;
    }
    ObjectNode merged = JsonText.mapper().createObjectNode();
    overlay(merged, JsonText.parse(schema));
    overlay(merged, properties.get(name));
    if (merged.has("default")) {
      merged.put(
          "description", merged.get("description").asText().replaceAll(" \\(default: .*?\\)", ""));
    }
    return merged.toString();
  }

  private static void overlay(ObjectNode target, JsonNode keywords) {
    keywords.forEachEntry(
        (keyword, value) -> {
          if (target.get(keyword) instanceof ObjectNode nested) {
            overlay(nested, value);
          } else {
            target.set(keyword, value.deepCopy());
          }
        });
  }

  private static JsonNode generateProperties() {
    SchemaGeneratorConfigBuilder config =
        new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
            .with(new EnumModule(constant -> JsonText.mapper().valueToTree(constant).asText()));
    config.forFields().withDescriptionResolver(TuneSchemasTest::description);
    ObjectNode schema = new SchemaGenerator(config.build()).generateSchema(TuneOptions.class);

    // The Java types of these two fields do not tell what their readers accept.
    schema.withObject("/properties/set").put("maxItems", Answers.MAX_ANSWERS);
    ObjectNode rates = schema.withObject("/properties/baseline");
    rates.putArray("type").add("string").add("object");
    rates.putObject("additionalProperties").put("type", "number");
    return schema.get("properties");
  }

  private static @Nullable String description(FieldScope field) {
    if (field.isFakeContainerItemScope()) {
      return null;
    }
    String shared = flagOf(field).description()[0].replace("%%", "%");
    JsonPropertyDescription addition = field.getAnnotation(JsonPropertyDescription.class);
    return addition == null ? shared : shared + " " + addition.value();
  }

  /** A flag is on its field, or on a method of the same name. */
  private static Option flagOf(FieldScope field) {
    return Stream.concat(
            Stream.of(field.getRawMember()), Stream.of(TuneOptions.class.getDeclaredMethods()))
        .filter(member -> member.getName().equals(field.getDeclaredName()))
        .flatMap(member -> Stream.ofNullable(member.getAnnotation(Option.class)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(field.getDeclaredName() + " has no @Option"));
  }
}
