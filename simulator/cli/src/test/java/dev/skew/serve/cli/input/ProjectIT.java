package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.monitoring.input.FileKind;
import dev.skew.project.Project;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.Terminal;
import dev.skew.setup.InitProject;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectIT {
  private static final String RULES =
      "groups: [{ name: own, rules: [{ alert: OwnAlert, expr: up == 0, labels: { severity: page } }] }]";
  private static final String ROUTING = "route: { receiver: team }\nreceivers: [{ name: team }]\n";
  private static final String TIMELINE =
      """
      time,description
      2024-03-01T09:00:00Z,The web service returns errors for 30% of requests
      2024-03-01T09:02:00Z,The web service has recovered
      """;

  private Path root = Path.of("");
  private Path out = Path.of("");
  private InitProject inputs = new InitProject(root);

  @BeforeEach
  void setDirectories(@TempDir Path directory) {
    root = directory.resolve("repository");
    out = root.resolve("out");
    inputs = new InitProject(root);
  }

  @Test
  void aDraftKeepsTheTeamsRulesAndRoutingWhenTheRepositoryMoves() throws IOException {
    assertThat(draft()).containsSubsequence("What to do", "cd " + out, "skew tune\n", "skew run\n");
    inputs.write("out/rules.yml", "groups: []");
    Path moved = Files.move(root, root.resolveSibling("moved"));

    assertThat(Project.find(moved.resolve("out")))
        .contains(
            new Project(
                moved.resolve("out/scenario.yaml"),
                Optional.of(moved.resolve("out/profile.yml")),
                List.of(moved.resolve("my alerts")),
                Optional.of(moved.resolve("am.yml")),
                List.of(),
                List.of(
                    moved.resolve("compose.yaml"),
                    moved.resolve("my alerts"),
                    moved.resolve("am.yml")),
                List.of()));
  }

  @Test
  void onlyTheRulesAndTheRoutingOfAMixedDirectoryAreRecorded() throws IOException {
    inputs.write("ops/compose.yaml", "services: { web: { image: web } }");
    inputs.write("ops/a #1.yml", RULES);
    inputs.write("ops/collector.yml", "receivers: { otlp: {} }\n");
    inputs.write("ops/paging.yml", ROUTING);

    assertThat(inputs.init(root.resolve("ops").toString())).doesNotContain("collector.yml");

    Project project = Project.find(out).orElseThrow();
    assertThat(project.rules()).containsExactly(root.resolve("ops/a #1.yml"));
    assertThat(project.routing()).contains(root.resolve("ops/paging.yml"));
  }

  @Test
  void aDirectoryOfAnEarlierReleaseIsAProject() {
    Path released = Checkout.testResource("releases/2e5eb61f/written/init");

    assertThat(Project.find(released).orElseThrow().files().paths())
        .containsExactly(released.resolve("scenario.yaml"), released.resolve("profile.yml"));
  }

  @Test
  void theScenarioOfAnotherToolIsNoProject() throws IOException {
    inputs.write("out/scenario.yaml", "config: { target: shop }\n");

    assertThat(type("run").err()).startsWith("missing SCENARIO").contains("skew init");
    assertThat(type("check").exitCode()).isEqualTo(2);
  }

  @Test
  void theScenariosOwnProfileReplacesOneBesideIt() throws IOException {
    inputs.write("out/scenario.yaml", "topology: {}\nmonitoring: {}\n");
    inputs.write("out/profile.yml", "metrics: []\n");

    assertThat(Project.find(out).orElseThrow().profile()).isEmpty();
  }

  @Test
  void twoRoutingFilesAreAmbiguous() throws IOException {
    init(false);
    inputs.write("out/alertmanager.yml", ROUTING);
    inputs.write("out/routing.yml", ROUTING);

    assertThatThrownBy(() -> Project.find(out))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("set routing in skew-project.yaml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rules: [gone.yml] | :1:9: rules[0]: no such file or directory: 'gone.yml'; give a path
          rules: []         | :1:8: rules: is empty
          routing: .        | :1:10: routing: is a directory
          rule: rules.yml   | did you mean
          """)
  void checkReportsTheProblemsOfAManifest(String text, String problem) throws IOException {
    init(false);
    String manifest = inputs.write("out/" + Project.MANIFEST, text);

    for (Terminal.Answer answer : List.of(type("check"), type("check", manifest))) {
      assertThat(answer.err()).contains(manifest, problem);
      assertThat(answer.exitCode()).isEqualTo(2);
    }
  }

  @Test
  void aManifestIsNoRuleFile() throws IOException {
    draft();

    assertThat(type("check", out.toString()).out()).contains(Project.MANIFEST + ": ok");
    assertThat(FileKind.of(Files.readString(out.resolve(Project.MANIFEST))))
        .isEqualTo(FileKind.SCENARIO);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void checkAndRunNeedNoArguments(boolean isDraft) throws IOException {
    init(isDraft);

    Terminal.Answer checked = type("check");
    assertThat(checked.out()).contains("scenario.yaml: ok", isDraft ? "am.yml" : "rules.yml: ok");
    // The only receiver of the draft's routing has no integration.
    assertThat(checked.out().contains("1 of 1 alert cannot notify anyone")).isEqualTo(isDraft);
    assertThat(checked.exitCode()).as(checked.err()).isEqualTo(isDraft ? 1 : 0);

    Path recording = root.resolve("run.jsonl");
    Terminal.Answer run = type("run", "--record", recording.toString());
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(recording).content().contains(isDraft ? "OwnAlert" : "MemberWithoutLeader");
    assertThat(type("run", "--seeds", "1..1", "--until", "1s").exitCode()).isLessThan(2);
  }

  @Test
  void argumentsReplaceTheProject() throws IOException {
    init(false);
    String other = inputs.write("other.yml", RULES);

    assertThat(type("check", other).out()).doesNotContain("scenario.yaml");
    assertThat(type("run", "--rules", other).exitCode()).isNotZero();
    assertThat(type("train", "--list", "--progress", progress()).err()).isEmpty();
    assertThat(type("train", "no-such-drill", "--progress", progress()).err())
        .startsWith("unknown drill");
    assertThat(type("train", "--no-project", "--seed", "1", "--progress", progress()).err())
        .startsWith("--seed requires the name of a drill");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("soak")
  void trainGeneratesAnIncident(boolean isDraft) throws IOException {
    init(isDraft);

    Terminal.Answer saved = type("train", "--save", "--seed", "1", "--progress", progress());

    assertThat(saved.err())
        .containsOnlyOnce("using this project's " + out.resolve("scenario.yaml"));
    assertThat(saved.err()).contains(isDraft ? "am.yml" : "rules.yml").doesNotContain("not keep");
    assertThat(saved.out()).contains("drills/incident-", "train " + out + " incident-");
  }

  @Test
  void trainUsesTheManifestForItsOwnScenarioOnly() throws IOException {
    draft();
    String system = out.resolve("scenario.yaml").toString();
    String other = inputs.write("other.yaml", Files.readString(Path.of(system)));

    assertThat(type("train", system, "--fault", "none").err())
        .containsPattern("using this project's .*my alerts, .*am.yml");
    assertThat(
            Stream.of(
                type("train", system, "--fault", "none", "--no-project"),
                type("train", other, "--fault", "none")))
        .allSatisfy(each -> assertThat(each.err()).contains("none").doesNotContain("project's"));
  }

  @Test
  void importDraftsOnTheSystemAndComparesWithItsRules() throws IOException {
    draft();
    String timeline = inputs.write("incident.csv", TIMELINE);
    String draft = root.resolve("incident.yaml").toString();

    assertThat(type("import", timeline, "--write", draft).err())
        .contains("using this project's " + out.resolve("scenario.yaml") + "; --no-project");
    assertThat(ScenarioFile.read(Path.of(draft), null).scenario().topology())
        .isEqualTo(ScenarioFile.read(out.resolve("scenario.yaml"), null).scenario().topology());
    assertThat(type("import", timeline, "--scenario", draft).err())
        .containsPattern("using this project's .*profile.yml, .*my alerts, .*am.yml");
  }

  @Test
  void anIncidentThatDoesNotFitTheSystemIsDraftedWithoutIt() throws IOException {
    init(false);
    Path draft = root.resolve("incident.yaml");

    Terminal.Answer answer =
        type("import", inputs.write("incident.csv", TIMELINE), "--write", draft.toString());

    assertThat(answer.err()).contains("not using the project: ", "no nodes of role service");
    assertThat(draft).content().contains("role: service");
  }

  @Test
  void importCanIgnoreTheProject() throws IOException {
    init(false);
    String timeline = inputs.write("incident.csv", TIMELINE);
    String draft = root.resolve("incident.yaml").toString();
    String system = out.resolve("scenario.yaml").toString();

    assertThat(
            Stream.of(
                type("import", timeline),
                type("import", timeline, "--write", draft, "--no-project"),
                type("import", timeline, "--scenario", draft),
                type("import", timeline, "--write", system, "--force")))
        .allSatisfy(
            answer -> {
              assertThat(answer.err()).doesNotContain("note: using");
              assertThat(answer.exitCode()).isZero();
            });
  }

  private void init(boolean isDraft) throws IOException {
    if (isDraft) {
      draft();
    } else {
      Terminal.real().type("init", out.toString());
    }
  }

  private String draft() throws IOException {
    inputs.write("my alerts/own.yml", RULES);
    Terminal.Answer answer =
        Terminal.real()
            .type(
                "init",
                out.toString(),
                "--from",
                inputs.write(
                    "compose.yaml",
                    "services: { web: { image: web, ports: ['80:80'], depends_on: [api] }, api: { image: api } }"),
                root.resolve("my alerts").toString(),
                inputs.write("am.yml", ROUTING));
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out();
  }

  private Terminal.Answer type(String... arguments) {
    return Terminal.real().in(out).type(arguments);
  }

  private String progress() {
    return root.resolve("progress.jsonl").toString();
  }
}
