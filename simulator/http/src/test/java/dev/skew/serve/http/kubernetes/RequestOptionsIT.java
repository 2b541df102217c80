package dev.skew.serve.http.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parameters of requests have the same effect as on a real API server. */
class RequestOptionsIT {

  private static final String MAPS = "api/v1/namespaces/default/configmaps";

  private interface Client {
    HttpResponse<String> send(String method, String path, String type, String body)
        throws Exception;
  }

  @Test
  void skewGivesTheExpectedResponses(@TempDir Path directory) throws Exception {
    try (RunningServer server = new RunningServer(directory, "")) {
      play(Cluster.on(server)::write);
    }
  }

  @Test
  @Tag("soak")
  void aRealApiServerGivesTheExpectedResponses(@TempDir Path directory) throws Exception {
    try (RealApiServer real = new RealApiServer(directory)) {
      real.start();
      play(real::send);
    }
  }

  private static void play(Client client) throws Exception {
    client.send("GET", MAPS, "application/json", "");
    String first = "{\"metadata\": {\"name\": \"a\"}, \"data\": {\"k\": \"1\"}}";
    String version =
        RunningServer.json(client.send("POST", MAPS, "application/json", first))
            .at("/metadata/resourceVersion")
            .asText();
    SoftAssertions softly = new SoftAssertions();
    for (String line : Files.readAllLines(Checkout.testResource("kubernetes-api/options.txt"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] cells = line.replace("FIRST", version).split(" *\\| *", -1);
        String[] request = cells[0].split(" +", -1);
        String type = "application/" + (request.length > 2 ? request[2] : "json");
        softly
            .assertThat(summary(client.send(request[0], MAPS + request[1], type, cells[1])))
            .as("%s", line)
            .isEqualTo(cells[2]);
      }
    }
    softly.assertAll();
  }

  private static String summary(HttpResponse<String> response) {
    List<String> parts = new ArrayList<>(List.of(Integer.toString(response.statusCode())));
    response
        .body()
        .lines()
        .map(RunningServer::json)
        .flatMap(RequestOptionsIT::summary)
        .forEach(parts::add);
    parts.addAll(response.headers().allValues("Warning"));
    parts.removeIf(String::isEmpty);
    return String.join(" ", parts);
  }

  private static Stream<String> summary(JsonNode document) {
    return switch (document.path("kind").asText()) {
      case "Status" ->
          Stream.of("/reason", "/details/causes/0/reason", "/details/causes/0/field")
              .map(path -> document.at(path).asText());
      case "ConfigMapList" ->
          document.get("items").valueStream().flatMap(RequestOptionsIT::summary);
      default ->
          document.has("object")
              ? Stream.concat(
                  Stream.of(document.get("type").asText()), summary(document.get("object")))
              : Stream.of(
                  document.at("/metadata/name").asText() + "=" + document.at("/data/k").asText(),
                  document.path("extra").asText());
    };
  }
}
