package dev.skew.serve.http.jaeger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads Skew's OTLP export into a real Jaeger, and asks both the same questions. */
@Tag("soak")
class RealJaegerIT {

  /** ID and TIME are those of a trace in the middle. */
  private static final String QUERIES =
      """
      services
      services/web/operations
      operations?service=web
      operations?service=web&spanKind=client
      operations
      traces/ID
      traces/abc
      traces/xyz
      traces/000000000000000000000000000000001
      traces?traceID=ID&traceID=10000000000000000000000000000abc
      traces?traceID=xyz
      traces?service=web&limit=1000&lookback=1h
      traces?service=orders&limit=1000&operation=POST+/orders
      traces?service=orders&operation=POST
      traces?service=nosuch
      traces?service=web&limit=1000&start=TIME
      traces?service=orders&limit=1000&end=TIME
      traces?service=web&start=TIME&end=TIME
      traces?service=web&limit=1000&minDuration=8ms&maxDuration=0.02s
      traces?service=web&limit=1000&tag=error:true
      traces?service=web&limit=1000&tag=service.instance.id:web-0&tag=span.kind:client
      traces?service=web&limit=1000&tags=%7B%22http.response.status_code%22:%22200%22%7D
      traces?service=web&tag=nosuch:
      traces?service=web&limit=1000&operation=&minDuration=&maxDuration=0&start=&tags=%7B%7D
      traces
      traces?service=web&start=x
      traces?service=web&limit=x
      traces?service=web&minDuration=5
      traces?service=web&minDuration=2s&maxDuration=1s
      traces?service=web&tag=error
      traces?service=web&tags=error
      traces?service=web&tags=%7B%22error%22:true%7D
      dependencies
      dependencies?service=orders&lookback=3600000
      dependencies?endTs=1000
      dependencies?endTs=x
      dependencies?lookback=1h
      v3/services
      v3/operations?service=web&span_kind=server
      """;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void bothGiveTheSameAnswers(@TempDir Path directory) throws Exception {
    Path program = Path.of(System.getenv().getOrDefault("SKEW_CLIENTS", ""), "jaeger-all-in-one");
    assumeTrue(Files.isExecutable(program), "SKEW_CLIENTS names no directory with Jaeger");
    for (String scenario : List.of(JaegerEndpointsIT.SCENARIO, "shop")) {
      String query = "127.0.0.1:" + FreePorts.next();
      String collector = "127.0.0.1:" + FreePorts.next();
      Path own = Files.createTempDirectory(directory, "run");
      Process jaeger = start(program, query, collector, own.resolve("jaeger.log"));
      try (RunningServer server = new RunningServer(own, "")) {
        JsonNode created =
            server.post(
                "/api/sandboxes", JsonText.of(Map.of("scenario", scenario, "seed", 1, "speed", 0)));
        String path = "/api/sandboxes/" + created.get("id").asText();
        server.runTo(path, 14, "");
        Poll.until(() -> Files.readString(own.resolve("jaeger.log")).contains("\"ready\""));
        compare(
            server.uri(path + "/jaeger/api/").toString(), "http://" + query + "/api/", collector);
      } finally {
        jaeger.destroyForcibly().waitFor();
      }
    }
  }

  private void compare(String skew, String real, String collector) throws Exception {
    JsonNode export = JsonText.parse(get(skew + "traces?format=otlp&limit=1000").body());
    JsonNode all = export.get("resourceSpans");
    assertThat(export.findValuesAsText("traceId").stream().distinct()).hasSizeBetween(20, 999);
    for (JsonNode each : all) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + collector + "/api/traces"))
              .header("Content-Type", "application/x-thrift")
              .POST(HttpRequest.BodyPublishers.ofByteArray(ThriftBatch.of(each)))
              .build();
      assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(202);
    }
    Poll.until(() -> answer(real + "dependencies").equals(answer(skew + "dependencies")));
    // Jaeger serves this route through its own gRPC port, to which it connects with a delay.
    Poll.until(() -> get(real + "v3/services").statusCode() == 200);
    String id = all.get(all.size() / 2).findValue("traceId").asText();
    String time = JsonText.parse(get(skew + "traces/" + id).body()).findValue("startTime").asText();
    List<String> differences = new ArrayList<>();
    for (String each : QUERIES.replace("=TIME", "=" + time).lines().toList()) {
      String route = each.replaceAll("\\bID\\b", id);
      if (!answer(skew + route).equals(answer(real + route))) {
        differences.add(
            "%s%n%.600s%n%.600s".formatted(route, answer(skew + route), answer(real + route)));
      }
    }
    assertThat(differences).as("route, Skew, Jaeger").isEmpty();
  }

  private HttpResponse<String> get(String url) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
  }

  private String answer(String url) throws Exception {
    HttpResponse<String> response = get(url);
    JsonNode body = JsonText.parse(response.body());
    for (JsonNode trace : body.findParents("processes")) {
      JsonNode processes = ((ObjectNode) trace).remove("processes");
      for (JsonNode span : trace.get("spans")) {
        ((ObjectNode) span).set("processID", processes.get(span.get("processID").asText()));
        ((ObjectNode) span).remove("warnings"); // Jaeger remarks on clock skew.
      }
    }
    if (response.statusCode() == 400) {
      body.path("errors").forEach(error -> ((ObjectNode) error).remove("msg")); // Go's wording
    }
    return response.statusCode() + " " + unordered(body);
  }

  /** Jaeger orders few lists, and adds a tag for the protocol of its receiver. */
  private static String unordered(JsonNode node) {
    if (node.isArray()) {
      List<String> items = new ArrayList<>();
      node.forEach(each -> items.add(unordered(each)));
      items.removeIf(each -> each.startsWith("{key=\"internal.span.format\""));
      return items.stream().sorted().toList().toString();
    }
    Map<String, String> fields = new TreeMap<>();
    node.properties().forEach(each -> fields.put(each.getKey(), unordered(each.getValue())));
    return node.isObject() ? fields.toString() : node.toString();
  }

  /** Every port is a free one of the loopback interface, and Jaeger does not trace itself. */
  private static Process start(Path program, String query, String collector, Path log)
      throws IOException {
    String grpc = "127.0.0.1:" + FreePorts.next();
    int agent = FreePorts.next();
    ProcessBuilder builder =
        new ProcessBuilder(
            program.toString(),
            "--query.http-server.host-port=" + query,
            "--query.grpc-server.host-port=127.0.0.1:" + FreePorts.next(),
            "--collector.http-server.host-port=" + collector,
            "--collector.grpc-server.host-port=" + grpc,
            "--collector.queue-size=50000",
            "--reporter.grpc.host-port=" + grpc,
            "--admin.http.host-port=127.0.0.1:0",
            "--http-server.host-port=127.0.0.1:0",
            "--processor.jaeger-compact.server-host-port=127.0.0.1:" + agent,
            "--processor.jaeger-binary.server-host-port=127.0.0.1:0",
            "--processor.zipkin-compact.server-host-port=127.0.0.1:0");
    builder.environment().put("JAEGER_DISABLED", "true");
    builder.environment().put("JAEGER_AGENT_HOST", "127.0.0.1");
    builder.environment().put("JAEGER_AGENT_PORT", Integer.toString(agent));
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }
}
