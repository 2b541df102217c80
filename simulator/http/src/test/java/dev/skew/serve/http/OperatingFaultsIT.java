package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reserved names, expired signatures and oversized bodies. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatingFaultsIT {

  private static final String TRAINEE = "{'role': 'trainee'}";

  private TeamServer team;
  private String sandbox;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    team = TeamServer.start(directory, "limits.body = 10000");
    sandbox = TeamServer.path(team.call(TOKEN, "POST /api/sandboxes", TeamServer.sandboxRequest()));
  }

  @AfterAll
  void stop() {
    team.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "deleted%20person",
        "%20Deleted%20%20PERSON",
        "deleted_person",
        "DeletedPerson.",
        "d%C3%A9leted-person"
      })
  void nobodyHasTheNameOfDeletedPeople(String name) {
    assertReserved(team.send(TOKEN, "PUT /api/people/" + name, TRAINEE));
    assertReserved(team.send(TOKEN, "GET /api/people/" + name + "/export", ""));
  }

  @Test
  void nobodyActsUnderThatName() throws IOException {
    String name = "'Deleted person'";
    assertReserved(team.send(TOKEN, "POST /api/course/attempts", "{'trainee': " + name + "}"));
    assertReserved(team.send(TOKEN, "POST " + sandbox + "/drill/hint", "{'who': " + name + "}"));
    assertReserved(
        team.send(TOKEN, "POST " + sandbox + "/alerts/0/acknowledge", "{'by': " + name + "}"));
    assertThat(team.raw(TeamServer.HEADER + ": deleted person", "GET /api/me", "").status())
        .isEqualTo(400);
    String silence = "amtool silence add alertname=A --comment c --author deleted-person";
    assertThat(
            team.send(TOKEN, "POST " + sandbox + "/shell", JsonText.of(Map.of("line", silence)))
                .body())
        .contains("amtool: error: the author must not be");
  }

  @Test
  void similarNamesAreFreeAndAnOldAccountCanBeDeleted() {
    assertThat(team.status(TOKEN, "PUT /api/people/deleted.person@example.org", TRAINEE))
        .isEqualTo(200);
    assertThat(team.status(TOKEN, "PUT /api/people/deleted%20persons", TRAINEE)).isEqualTo(200);
    assertThat(team.status(TOKEN, "DELETE /api/people/deleted%20person", "")).isEqualTo(200);
  }

  private static void assertReserved(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains("reserved; choose another name");
  }

  @ParameterizedTest
  @CsvSource({"0, 200", "-240, 200", "240, 200", "-360, 401", "360, 401"})
  void aPeerSignatureLastsFiveMinutesInEitherDirection(int offset, int status) throws Exception {
    String text = "ann:" + (Instant.now().getEpochSecond() + offset);

    RawRequest.Response response = fromPeer(text + ":" + signature(text));

    assertThat(response.status()).isEqualTo(status);
    assertThat(response.body()).contains(status == 200 ? "ann" : "clocks of all servers");
  }

  @Test
  void aPeerSignatureMustCoverTheTime() throws Exception {
    long now = Instant.now().getEpochSecond();

    assertThat(fromPeer("ann:" + signature("ann")).status()).isEqualTo(401);
    assertThat(fromPeer("ann:" + now + ":" + signature("ann:1")).status()).isEqualTo(401);
  }

  private RawRequest.Response fromPeer(String value) throws IOException {
    return team.raw("X-Skew-Peer-Identity: " + value, "GET /api/me", "");
  }

  private static String signature(String text) throws Exception {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(TOKEN.getBytes(UTF_8), "HmacSHA256"));
    return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
  }

  @Test
  void everyRouteWithABodyRefusesAnOversizedOne() {
    List<String> requests = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : OpenApi.get().document().get("paths").properties()) {
      String url =
          path.getKey()
              .replace("/api/sandboxes/{id}", sandbox)
              .replace("v1/{path}", "v1/query")
              .replace("v2/{path}", "v2/silences")
              .replaceAll("\\{\\w+}", "a");
      path.getValue().properties().stream()
          .filter(method -> method.getValue().has("requestBody"))
          .forEach(method -> requests.add(method.getKey().toUpperCase(Locale.ROOT) + " " + url));
    }

    assertThat(requests).hasSizeGreaterThan(30).allSatisfy(each -> assertTooLarge(each, 100_001));
  }

  @Test
  void aClientThatSendsEverythingFirstGetsTheResponse() {
    assertTooLarge("POST /api/recordings", 30_000_000);
  }

  private void assertTooLarge(String request, int bytes) {
    HttpResponse<String> response = team.send(TOKEN, request, " ".repeat(bytes));
    assertThat(response.statusCode()).as(request + response.body()).isEqualTo(413);
    assertThat(response.body()).contains("raise skew.limits.body");
  }

  @Test
  void anOversizedChunkOrAnnouncementIsRefused() throws IOException {
    String head = "POST /api/recordings HTTP/1.1\nHost: localhost\n" + TeamServer.bearer(TOKEN);
    for (String rest :
        List.of(
            "\nTransfer-Encoding: chunked\n\n200000\n ",
            "\nExpect: 100-continue\nContent-Length: 99999999999\n\n")) {
      RawRequest.Response response = RawRequest.of(head + rest).sendTo(team.server().uri(""));
      assertThat(response.status()).as(rest + response.body()).isEqualTo(413);
    }
  }
}
