package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A TypeScript client that is generated from the served document, without options, compiles and
 * works.
 */
class GeneratedClientIT {

  private static final Path PACKAGES = Path.of("../visualizer/node_modules").toAbsolutePath();

  @Test
  void everyObjectCanHaveKeys() {

    assertThat(nodes(OpenApi.get().document()).filter(GeneratedClientIT::describesAnObject))
        .isNotEmpty()
        .allMatch(schema -> schema.has("properties") || schema.has("additionalProperties"));
  }

  @Test
  void noNamedSchemaHasADefaultThatWouldMakeItsPropertyRequired() {
    assertThat(nodes(OpenApi.get().document().at("/components/schemas")))
        .noneMatch(schema -> schema.path("default").isValueNode());
  }

  private static Stream<JsonNode> nodes(JsonNode root) {
    return Stream.concat(Stream.of(root), root.valueStream().flatMap(GeneratedClientIT::nodes));
  }

  private static boolean describesAnObject(JsonNode schema) {
    JsonNode type = schema.path("type");
    return (type.isArray() ? type.valueStream() : Stream.of(type))
        .anyMatch(each -> each.asText().equals("object"));
  }

  @Test
  void theClientCompilesEveryExampleAndOperatesASandbox(
      @TempDir Path journal, @TempDir Path project) throws Exception {
    assumeTrue(Files.isDirectory(PACKAGES), "the build did not install the Node.js packages");
    Files.copy(Checkout.testResource("generated-client.mts"), project.resolve("client.mts"));
    Files.writeString(project.resolve("examples.mts"), examples());
    Path link = Files.createSymbolicLink(project.resolve("node_modules"), PACKAGES);

    try (RunningServer server = new RunningServer(journal, "")) {
      Files.writeString(project.resolve("openapi.json"), server.get("/openapi.json").toString());
      run(project, "node node_modules/.bin/openapi-typescript openapi.json -o api.d.ts");
      run(
          project,
          "node node_modules/.bin/tsc --strict --skipLibCheck --module nodenext --types node client.mts examples.mts");
      run(project, "node client.mjs " + server.uri("/"));
    } finally {
      Files.delete(link);
    }
  }

  /** States that each example of a JSON body has the type that is generated for its operation. */
  private static String examples() {
    return DocumentedCall.all(OpenApi.get(), Map.of()).stream()
        .filter(call -> call.body().startsWith("{"))
        .map(
            call ->
                "(%s) satisfies NonNullable<operations[%s]['requestBody']>['content']['application/json'];\n"
                    .formatted(call.body(), call.operation().get("operationId")))
        .collect(Collectors.joining("", "import type { operations } from './api.js';\n", ""));
  }

  private static void run(Path directory, String command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command.split(" "))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
  }
}
