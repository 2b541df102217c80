package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.project.ProjectAnswers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user or an assistant can tell a draft, under the names of their own files. */
class InitQuestionsTest {
  private static final String COMPOSE =
      """
      services:
        Front_Desk:
          image: example/desk
          ports: ["80:80"]
          environment:
            STOCK_URL: http://stock.api
        stock.api: { image: example/stock, container_name: warehouse }
        desk:
          image: example/backend
          depends_on:
            - db
        db: { image: postgres }
      """;

  private final InitRepository repository;
  private final Path out;

  InitQuestionsTest(@TempDir Path directory) throws IOException {
    repository = new InitRepository(directory);
    out = directory.resolve("out");
    repository.write("compose.yaml", COMPOSE);
  }

  private String scenario(String... corrections) throws Exception {
    InitRepository.Result result = repository.corrected(corrections).read();
    assertThat(result.notes()).doesNotContain("fit nothing");
    return result.report().draft().scenario();
  }

  @Test
  void whatNothingReachesIsTheFirstQuestionAndGetsNoTraffic() throws Exception {
    InitRepository.Result result = repository.read();

    assertThat(result.unreached()).containsExactly("desk", "postgres");
    assertThat(result.report().notes().questions().get(0).text()).endsWith("desk (with db)");
    assertThat(result.report().draft().scenario()).doesNotContain("jobs:");
    assertThat(result.sources())
        .contains(
            "Front_Desk:stock.api compose.yaml:6 STOCK_URL", "desk:db compose.yaml:11 depends_on");
  }

  @ParameterizedTest
  @CsvSource({
    "Front_Desk calls it, ''",
    "Users call it, ''",
    "It is a background job, ''",
    "Leave it out, postgres"
  })
  void eachReadyAnswerSettlesThatQuestion(String label, String unreached) throws Exception {
    Decision.Choice choice =
        repository.read().decisions().get(0).choices().stream()
            .filter(each -> each.label().equals(label))
            .findFirst()
            .orElseThrow();

    InitRepository.Result result =
        repository.corrected(choice.corrections().toArray(String[]::new)).read();

    assertThat(String.join(" ", result.unreached())).isEqualTo(unreached);
    assertThat(result.decisions()).noneMatch(each -> each.subject().equals("desk"));
    assertThat(result.report().draft().scenario().contains("jobs:"))
        .isEqualTo(label.endsWith("job"));
  }

  @Test
  void consumersAndSchedulersAreReachedButAGuessedJobVouchesForNoSharedDatabase() throws Exception {
    repository.write(
        "compose.yaml",
        COMPOSE.replace("STOCK_URL:", "BUS: amqp://bus\n      STOCK_URL:")
            + """
          bus: { image: rabbitmq }
          worker: { image: example/worker, depends_on: [bus] }
          cron: { image: example/cron, depends_on: [db] }
        """);

    assertThat(repository.read().unreached()).containsExactlyInAnyOrder("desk", "postgres", "cron");
    assertThat(repository.corrected("cron=job").read().unreached()).containsExactly("desk");
    assertThat(repository.corrected("desk=none").read().unreached()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      desk:db.timeout=2s              | to: postgres, pool: 10, timeout: 2s
      desk:postgres.timeout=2s        | to: postgres, pool: 10, timeout: 2s
      Front_Desk:stock.api=optional   | from: front-desk, to: stock-api, optional: true
      front-desk:warehouse.retries=2  | to: stock-api, retry: { attempts: 2 }
      stock.api.workers=7             | name: stock-api, concurrency: 7
      warehouse=external              | name: stock-api, external: {}
      stock.api.replicas=3            | service: stock-api, count: 3
      db.replicas=2                   | role: postgres, count: 2
      ingress.replicas=4              | service: ingress, count: 4
      """)
  void correctionsTakeTheUsersOwnNames(String correction, String written) throws Exception {
    assertThat(scenario(correction)).contains(written);
  }

  @Test
  void theNumberOfReplicasReachesADeployment() throws Exception {
    Files.delete(Path.of(repository.path("compose.yaml")));
    repository.write("web.yaml", InitRepository.app("web", 2));

    assertThat(scenario("web.replicas=5")).contains("replicas: 5");
  }

  @Test
  void correctionsAddComponentsAndTheCallsToThem() throws Exception {
    InitRepository.Result result =
        repository
            .corrected(
                "bus=kafka # a.js:1",
                "mailer=application # a.js:2",
                "api.pay.example=external # a.js:3",
                "stock.api:bus=required",
                "bus:mailer=required # b.js:4 subscribes",
                "mailer:api.pay.example=optional",
                "stock.api:db=none",
                "stock.api:postgres=required",
                "desk=none")
            .read();

    assertThat(result.calls())
        .contains("stock.api -> bus, db", "bus -> mailer", "mailer -> api.pay.example?");
    assertThat(result.sources()).contains("bus:mailer b.js:4 subscribes");
    assertThat(result.unreached()).isEmpty();
    assertThat(result.notes()).doesNotContain("fit nothing", "Added by a correction");
  }

  @Test
  void aCorrectionThatFitsNothingListsTheNames() throws Exception {
    assertThat(repository.corrected("dsek.replicas=2").read().notes())
        .contains(
            "fit nothing in the draft: dsek.replicas",
            "the draft has ingress, Front_Desk, stock.api, desk, db");
  }

  @Test
  void aStatedCallThatClosesACycleIsRefused() {
    assertThat(repository.corrected("stock.api:Front_Desk=required").refusal())
        .contains("stock.api -> Front_Desk would close a cycle", "--set stock.api:Front_Desk=,");
  }

  @Test
  void aSourceOutlastsNewDraftsAndStaysOneLineOfText() throws Exception {
    repository
        .corrected(
            "Front_Desk:stock.api=optional # src/App.js:41 catches\nname: [it" + " x".repeat(500))
        .writeProject();
    ProjectAnswers.write(out, List.of("desk:db.timeout=2s # old.js:1"));
    ProjectAnswers.write(out, List.of("desk:db.timeout=none # src/db.js:7 a=b"));
    String edited = Files.readString(out.resolve("scenario.yaml"));

    DraftReport report = repository.writeProject();

    assertThat(report.draft().scenario())
        .isEqualTo(edited)
        .contains(
            "optional: true } # src/App.js:41 catches name: [it x",
            "# desk:postgres.timeout=none, from src/db.js:7 a=b\n")
        .doesNotContain("old.js");
    assertThat(InitProject.text(report)).contains("desk:db.timeout=none from src/db.js:7 a=b");
    assertThat(report.stated())
        .map(each -> each.citation().source().orElseThrow())
        .containsExactly(new SourceLine("src/App.js", 41), new SourceLine("src/db.js", 7));
    assertThat(Files.readAllLines(out.resolve("corrections.txt")))
        .hasSize(2)
        .allMatch(each -> each.length() < 400);
  }

  @Test
  void anotherNameOfTheSameComponentWithdrawsACorrection() throws Exception {
    repository.corrected("desk:postgres.timeout=2s").writeProject();

    assertThat(repository.corrected("desk:db.timeout=").writeProject().corrections()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      desk.replicas=0   | a number from 1 to 100
      desk:db.timout=2s | one of the settings timeout
      desk # a=none     | expected NAME=KIND
      """)
  void anInvalidCorrectionIsRefused(String correction, String message) {
    assertThat(repository.corrected(correction).refusal()).contains(message);
  }
}
