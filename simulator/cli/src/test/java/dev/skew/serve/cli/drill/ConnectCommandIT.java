package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.server.PrivateServer;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.course.Course;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.MemberDown;
import dev.skew.training.progress.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectCommandIT {

  private static final String SCENARIO =
      """
      name: small
      duration: 60s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      """;

  /** With so many, a choice that ignores the progress file rarely finds the unseen one. */
  private static final int CAUSES = 20;

  private final Path directory;
  private final Path kubeconfig;

  ConnectCommandIT(@TempDir Path directory) {
    this.directory = directory;
    this.kubeconfig = directory.resolve("tools/kubeconfig");
  }

  private Terminal.Answer connect(String input, String... arguments) {
    Stream<String> common = Stream.of("connect", "--dir", directory.resolve("tools").toString());
    return Terminal.real()
        .piped(input)
        .type(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
  }

  @Test
  void aScriptPlaysASteppedDrillAndItsResultIsRecorded() throws IOException {
    String progress = directory.resolve("progress.jsonl").toString();

    Terminal.Answer played =
        connect(
            "wait\n" + MemberDown.RESPONSE + "finish\n",
            "member-down",
            "--step=15s",
            "--format=json",
            "--progress=" + progress);

    List<JsonNode> events =
        JsonText.mapper().readerFor(JsonNode.class).<JsonNode>readValues(played.out()).readAll();
    assertThat(events)
        .map(each -> each.path("event").asText())
        .startsWith("connected", "output", "notice")
        .endsWith("score");
    JsonNode first = events.get(0);
    assertThat(first.at("/environment/KUBECONFIG").asText()).isEqualTo(kubeconfig.toString());
    assertThat(first.at("/environment/KUBERNETES_MASTER").asText()).isEqualTo("http://127.0.0.1:0");
    assertThat(first.at("/environment/KUBERNETES_SERVICE_HOST").textValue()).isEmpty();
    assertThat(Path.of(first.path("scrapeConfig").asText()))
        .content()
        .contains(first.path("jaeger").asText().replace("/jaeger", "/scrape/targets?"));
    assertThat(first.path("clock").asText()).contains("paused", "costs 15s");
    assertThat(first.path("jaeger").asText()).matches("http://127.0.0.1:\\d+/[\\w-]{43}/jaeger");
    assertThat(events.get(events.size() - 1).at("/score/timeToResolve").asDouble()).isPositive();
    assertThat(played.exitCode()).isZero();
    assertThat(kubeconfig).content().contains("current-context: skew-member-down\n");
    assertThat(Files.getPosixFilePermissions(kubeconfig))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(Terminal.real().type("train", "--list", "--progress", progress).out())
        .containsPattern("member-down .* 1 attempt");
  }

  @Test
  void aSurpriseHasACauseThatTheTraineeHasNotSeenAndIsRecorded() throws IOException {
    Path course = Files.createDirectory(directory.resolve("course"));
    Files.writeString(course.resolve("stall.yaml"), drillWithCauses(CAUSES));
    ProgressFile progress = new ProgressFile(directory.resolve("progress.jsonl"));
    String courseName = "team";
    Files.writeString(course.resolve("course.yaml"), "name: " + courseName);
    for (int i = 1; i < CAUSES; i++) {
      progress.add(
          new Attempt(
              "id-" + i,
              "ada",
              courseName,
              "stall",
              i,
              "cause-" + i,
              Instant.EPOCH,
              "fail",
              null,
              null,
              false,
              false,
              false,
              null));
    }

    Terminal.Answer played =
        connect(
            "finish\n",
            "--surprise",
            "--course=" + course,
            "--trainee=ada",
            "--step=15s",
            "--progress=" + progress.file());

    List<String> attempts = Files.readAllLines(progress.file());
    assertThat(attempts).as(played.err()).hasSize(CAUSES);
    Attempt recorded = Attempt.read(JsonText.parse(attempts.get(CAUSES - 1)));
    assertThat(recorded.cause()).isEqualTo("cause-0");
    assertThat(played.out())
        .startsWith("Surprise drill")
        .doesNotContain("A member stalls")
        .contains("use stall --seed " + recorded.seed());
    assertThat(kubeconfig).content().contains("current-context: skew-surprise-drill\n");
  }

  private static String drillWithCauses(int count) {
    StringBuilder text =
        new StringBuilder(
            """
            name: stall
            duration: 20s
            topology: { nodes: [{ role: etcd }] }
            drill: { level: 1, title: A member stalls }
            timeline:
            """);
    String entry = "  - { cause: cause-%d, at: 5s, fault: %s }\n";
    for (int i = 0; i < count; i++) {
      text.append(entry.formatted(i, "chaos node pause --nodes etcd-0 --duration 2s"));
    }
    return text.toString();
  }

  @Test
  void anUnwritableProgressFileIsRefusedBeforeADrillStarts() throws IOException {
    Path progress = Files.createFile(directory.resolve("file")).resolve("progress.jsonl");

    Terminal.Answer refused = connect("exit\n", "--surprise", "--progress=" + progress);

    assertThat(refused.err()).contains("cannot write the progress file");
    assertThat(kubeconfig).doesNotExist();
  }

  @Test
  void aLinkJoinsADrillAndLeavingDoesNotEndIt() throws IOException {
    try (PrivateServer server = new PrivateServer(Course.standard(), "test")) {
      RemoteSandbox admin = server.client();
      JsonNode created =
          admin.post("/api/sandboxes", Map.of("scenario", SCENARIO, "drill", true, "speed", 0));
      String id = created.path("id").asText();
      String token = created.at("/tokens/onCall").asText();
      String link = admin.server() + "/sandboxes/" + id + "/drill#token=";

      Terminal.Answer joined = connect("claim nothing\nexit\n", link + token);

      assertThat(joined.out())
          .contains("export KUBECONFIG=" + kubeconfig, "has no manifests", "clock is paused")
          .doesNotContain(token);
      assertThat(joined.exitCode()).isZero();
      assertThat(kubeconfig).content().doesNotContain(token);
      assertThat(admin.forSandbox(id).get("/drill").path("claims")).hasSize(1);
      assertThat(admin.forSandbox(id).get("").path("state").asText()).isEqualTo("paused");
      assertThat(connect("", link + "wrong").err()).contains("invalid token");
    }
  }

  @Test
  void aScenarioIsPlayedAsADrill() throws IOException {
    Path file = Files.writeString(directory.resolve("small.yaml"), SCENARIO);
    Path report = directory.resolve("debrief.md");

    Terminal.Answer played =
        connect("claim nothing\nfinish\n", file.toString(), "--seed=7", "--report=" + report);

    assertThat(played.out()).containsSubsequence("The clock is running", "END", "gold");
    assertThat(report).content().contains("small");
    assertThat(kubeconfig).content().contains("current-context: skew-small\n");
  }

  @Test
  void aShopDrillHasItsNamespaceAndManifests() {
    Path progress = directory.resolve("progress.jsonl");
    Terminal.Answer left =
        connect("exit\n", "cart-errors", "--seed=1", "--step=15s", "--progress=" + progress);

    assertThat(kubeconfig).content().contains("namespace: \"shop\"");
    assertThat(kubeconfig.resolveSibling("manifests.yaml")).content().contains("kind: Deployment");
    assertThat(left.err()).contains("abandoned");
    assertThat(progress).content().contains("\"practice\":true");
    assertThat(left.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "membr-down | did you mean member-down",
        "--seed 1 | --seed requires the name of a drill",
        "--token abc | --token requires --server",
        "member-down --sandbox one | omit them to join one",
        "member-down --report out.txt | --report must end in",
        "https://example.org/skew | expected a link such as"
      })
  void badInputIsRefusedBeforeADrillStarts(String arguments, String message) {
    Terminal.Answer refused = connect("", arguments.split(" ", -1));

    assertThat(refused.err()).contains(message);
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(kubeconfig).doesNotExist();
  }
}
