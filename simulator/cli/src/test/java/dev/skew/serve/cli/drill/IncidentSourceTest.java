package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generated incidents on the command line. */
class IncidentSourceTest {
  private final Path directory;
  private final String scenario;

  IncidentSourceTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.scenario = directory.resolve("scenario.yaml").toString();
    Files.writeString(
        Path.of(scenario),
        """
        name: bakery
        duration: 1m
        topology: { nodes: [{ role: service, service: web }, { role: client }] }
        services: { graph: [{ name: web }] }
        workloads: [{ name: users, target: services, open: { rate: 1/s } }]
        """);
    Files.writeString(
        directory.resolve("rules.yml"),
        "groups: [{ name: own, rules: [{ alert: Never, expr: up > 1, labels: { severity: page } }] }]");
  }

  @Test
  void aSavedIncidentIsADrillOfTheCourseBesideTheScenario() {
    Terminal.Answer saved = train("", "--save", "--seed", "1");

    assertThat(saved.out())
        .contains("drills/incident-1.yaml", "train " + directory + " incident-1\n");
    assertThat(saved.err()).doesNotContain("does not keep");
    assertThat(
            Terminal.real()
                .type("train", directory.toString(), "--list", "--progress", progress())
                .out())
        .containsPattern("incident-\\d+ +On call for bakery");
    assertThat(train("", "--list").err()).contains("is a scenario, not a course");
  }

  @Test
  void savingSaysWhichOptionsTheDrillDoesNotKeep() {
    String rules = directory.resolve("rules.yml").toString();

    assertThat(train("", "--save", "--fault", "app-outage-web", "--rules", rules).err())
        .contains("does not keep --rules " + rules);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--list", "--readiness", "--overview"})
  void theBuiltInCourseIsNamedInAProjectThatHasItsOwn(String option) throws IOException {
    Terminal terminal = Terminal.real().in(directory);
    assertThat(terminal.type("train", option, "--progress", progress()).err()).isEmpty();

    Files.writeString(
        directory.resolve("drill.yaml"), "name: own\nbase: scenario.yaml\ndrill: { level: 1 }\n");

    assertThat(terminal.type("train", option, "--progress", progress()).err())
        .contains("using the built-in course", "train " + directory + " " + option);
    assertThat(terminal.type("train", option, "--progress", progress(), "--no-project").err())
        .isEmpty();
  }

  @Test
  void aFaultCanBeNamed() throws IOException {
    train("", "--save", "--seed", "5", "--fault", "app-outage-web");

    assertThat(Files.readString(directory.resolve("drills/incident-5.yaml")))
        .contains("release --service web --version v2.3.0 --fail 100%");
    assertThat(Terminal.real().type("train", "--fault", "app-outage-web").err())
        .contains("--fault requires a scenario");
    assertThat(Terminal.real().type("drill", scenario, "--fault", "app-outage-web").err())
        .contains("--fault requires --generate");
  }

  @Test
  void aScenarioWithStepsIsPlayedAsItIsWritten() throws IOException {
    Files.writeString(
        Path.of(scenario),
        """
        timeline:
          - { id: bug, at: 20s, text: A bug ships, command: chaos service fail --service web }
          - { after: bug, delay: 20s, role: response, text: We fix it, command: chaos end --id bug }
        """,
        StandardOpenOption.APPEND);

    Terminal.Answer played = train("finish\n", "--seed", "1");

    assertThat(played.out())
        .contains("1 fault: 0 detected", "Users were affected from 0:20", "We fix it");
  }

  @Test
  @Tag("soak")
  void theDebriefSaysThatNoneOfTheTeamsAlertsPaged() {
    Terminal.Answer played = Terminal.real().type("drill", scenario, "--generate", "--seed", "3");

    assertThat(played.out())
        .contains("no alert paged", "One way to repair it", "Reference responder");
    assertThat(played.exitCode()).isEqualTo(1);
  }

  @Test
  @Tag("soak")
  void attemptsAreRecordedSoThatTheNextCauseIsNew() throws IOException {
    assertThat(train("finish\n").out())
        .containsSubsequence("Its services are web", "What happened", "scenario.yaml --seed ");
    train("finish\n");

    assertThat(Files.readAllLines(Path.of(progress())))
        .map(line -> line.replaceAll(".*\"cause\": ?\"([a-z-]+)\".*", "$1"))
        .hasSize(2)
        .allMatch(cause -> cause.matches("[a-z-]+"))
        .doesNotHaveDuplicates();
  }

  private Terminal.Answer train(String input, String... options) {
    return Terminal.real()
        .piped(input)
        .type(
            Stream.concat(
                    Stream.of("train", scenario, "--progress", progress()), Stream.of(options))
                .toArray(String[]::new));
  }

  private String progress() {
    return directory.resolve("progress.jsonl").toString();
  }
}
