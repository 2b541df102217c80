package dev.skew.serve.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.console.Console;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.InitProject;
import dev.skew.setup.project.StoredInputs;
import dev.skew.setup.source.Rendering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The options and exit codes of {@code skew init --from}. The setup job tests the drafts. */
class InitCommandIT {

  private final InitProject project;

  InitCommandIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --from web.prom --header A:b   | the options for a connection require --from with a URL
          --from chart --values a.yaml   | --values and --namespace require --render
          --from a.yaml --set db=toaster | 'db=toaster' is invalid
          --from missing.yaml            | missing.yaml: no such file
          --set db=mysql                 | --set requires --from
          --format json                  | requires --from
          """)
  void badInputWritesNothing(String options, String message) {
    Terminal.Answer answer = init(options.split(" "));

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains(message);
    assertThat(project.directory().resolve("out")).doesNotExist();
  }

  @Test
  void anUnhealthyDraftIsWrittenAndFails() throws IOException {
    String compose =
        """
        services:
          web: { build: ., scale: 12, environment: [SPRING_PROFILES_ACTIVE=a], depends_on: [db] }
          db: { image: postgres, command: -c max_connections=25 }
        """;

    Terminal.Answer answer = init("--from", project.write("compose.yaml", compose));

    assertThat(answer.exitCode()).as(answer.out() + answer.err()).isOne();
    assertThat(answer.out())
        .contains("created ", "not healthy", "What to do", "put your alerts in rules.yml");
  }

  @Test
  void aTerminalAsksTheFirstQuestionsAndKeepsTheAnswers() throws IOException {
    Terminal.Answer answer = initInTerminal("9\n1\n\n");

    assertThat(answer.out())
        .contains(
            "No request or job reaches desk. What uses it?",
            "1. web calls it",
            "expected a number from 1 to 5",
            "web -> stock, desk");
    assertThat(project.directory().resolve("out/corrections.txt")).hasContent("web:desk=required");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--no-input", "--format=json"})
  void anOptionTurnsTheQuestionsOff(String option) throws IOException {
    assertThat(initInTerminal("1\n", option).out()).doesNotContain("Type a number");
    assertThat(project.directory().resolve("out/corrections.txt")).doesNotExist();
  }

  private Terminal.Answer initInTerminal(String typed, String... options) throws IOException {
    String compose =
        """
        services:
          web: { build: ., ports: ["80:80"], environment: { STOCK_URL: "http://stock" } }
          stock: { build: . }
          desk: { build: . }
        """;
    Stream<String> command =
        Stream.of(
            "init",
            project.directory().resolve("out").toString(),
            "--from=" + project.write("compose.yaml", compose));
    return Terminal.real()
        .interactive()
        .piped(typed)
        .type(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void aProjectDraftsAgainFromItsOwnInputsWhereverItIsMoved() throws IOException {
    String compose =
        "services: { web: { image: web, scale: %d, depends_on: [db] }, db: { image: postgres } }";
    project.write("a/compose.prod.yaml", compose.formatted(3));
    project.write("a/compose.qa.yaml", compose.formatted(2));
    Path first = project.directory().resolve("a");
    Terminal.real()
        .type("init", first + "/out", "--from=" + first, "--env=qa", "--set=web:db.timeout=7s");
    Path out = Files.move(first, first.resolveSibling("b")).resolve("out");

    Terminal.Answer answer =
        Terminal.real().type("init", out.toString(), "--set=users=2/s", "--set=web:db.timeout=");

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(out.resolve("scenario.yaml"))
        .content()
        .contains("rate: 2/s", "web, count: 2")
        .doesNotContain("7s");

    Terminal.real().type("init", out.toString(), "--set=env=prod");
    assertThat(out.resolve("scenario.yaml")).content().contains("web, count: 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { from: [..], render: true }                        | out --render --set users=5/s
          { from: [..], others: ['http://metrics.invalid'] }  | http://metrics.invalid --set users=5/s
          { from: [gone] }                                    | drafted from gone
          { from: [ }                                         | is damaged
          """)
  void aProjectNeitherRendersNorRequestsByItself(String stored, String message) throws IOException {
    project.write("out/.skew/inputs.yaml", stored);

    Terminal.Answer answer = init("--set", "users=5/s");

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains(message);
  }

  @Test
  void aProjectKeepsNoSecretOfAUrl() {
    InitInputs options =
        CommandLine.populateCommand(
            new InitInputs(),
            "--from",
            "https://ann:hunter2@a.invalid/prometheus?key=hunter2",
            "http://b.invalid:9090/hunter2",
            "--match=cluster=a|b");
    Console console = new Console(System.in, System.out, System.err, false, false, false, 0);
    DraftRequest request = options.request(Path.of("out"), List.of(), console);

    StoredInputs stored =
        StoredInputs.of(
            request.sources(), request.environment(), request.matchers(), request.rendering());

    assertThat(stored.placeholders())
        .containsExactly("https://a.invalid/prometheus", "http://b.invalid:9090/PATH");
    assertThat(stored.matches()).containsExactly("cluster=~a|b");
  }

  @Test
  void theOptionsOfAChartReachTheRequest() {
    InitInputs options =
        CommandLine.populateCommand(
            new InitInputs(), "--from=chart", "--render", "--values=a.yaml", "--namespace=live");
    Console console = new Console(System.in, System.out, System.err, false, false, false, 0);

    Rendering rendering =
        options.request(Path.of("out"), List.of(), console).rendering().orElseThrow();

    assertThat(rendering.values()).containsExactly(Path.of("a.yaml"));
    assertThat(rendering.namespace()).contains("live");
  }

  private Terminal.Answer init(String... options) {
    Stream<String> command = Stream.of("init", project.directory().resolve("out").toString());
    return Terminal.real().type(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
