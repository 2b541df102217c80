package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.setup.draft.Starter;
import dev.skew.setup.project.ProjectAnswers;
import dev.skew.world.application.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an answer changes, and that it closes its question. */
class InitSettledQuestionsTest {
  private static final String COMPOSE =
      """
      services:
        gate:
          image: example/gate
          ports: ["80:80"]
          volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]
          restart: always
        web:
          image: example/web
          command: gunicorn app
          environment: [DB_HOST=db, REDIS_URL=redis://redis, CACHE_URL=redis://redis/1, BILLING_URL=]
          restart: always
        tasks:
          image: example/tasks
          environment: [PAY_URL=https://api.pay.example, LEDGER_URL=http://ledger]
          depends_on: [mail]
          restart: always
        admin: { image: example/admin, ports: ["81:80"], restart: always }
        worker: { image: example/worker, environment: [REDIS_URL=redis://redis], restart: always }
        seed: { image: example/seed, command: fill }
        db: { image: postgres, restart: always }
        redis: { image: redis, restart: always }
        mail: { image: mailpit, restart: always }
      """;

  private final InitRepository repository;

  InitSettledQuestionsTest(@TempDir Path directory) throws IOException {
    repository = new InitRepository(directory);
    repository.write("compose.yaml", COMPOSE);
    repository.write(
        "a.conf",
        """
        server {
          location / { proxy_pass http://web; }
          location /tasks { proxy_pass http://tasks; }
          location /x { proxy_pass http://x-$color; }
        }
        """);
  }

  private InitRepository.Result accepted(String corrections) throws Exception {
    InitRepository.Result result = repository.corrected(corrections.split(" +")).read();
    assertThat(result.decisions()).noneMatch(each -> each.kind() == Decision.Kind.CORRECTION);
    return result;
  }

  private static String questions(InitRepository.Result result) {
    return result.report().notes().questions().toString();
  }

  private int closeEachDecision() throws Exception {
    List<Decision> all = repository.read().decisions();
    for (Decision decision : all) {
      List<String> answer = decision.choices().get(0).corrections();
      assertThat(accepted(String.join(" ", answer)).decisions())
          .as("after %s", answer)
          .noneMatch(each -> each.subject().equals(decision.subject()))
          .noneMatch(each -> each.prompt().contains("a mistake"));
    }
    return all.size();
  }

  @Test
  void eachReadyAnswerClosesItsQuestion() throws Exception {
    assertThat(closeEachDecision()).isGreaterThanOrEqualTo(8);
  }

  @Test
  void soDoThoseAboutManifests() throws Exception {
    Files.delete(Path.of(repository.path("compose.yaml")));
    repository.write(
        "all.yaml",
        InitRepository.server("web")
            .replace("name: c,", "name: c, envFrom: [{ secretRef: { name: keys } }],"));

    assertThat(questions(repository.read())).contains("sets of variables", "Nothing is exposed");
    assertThat(closeEachDecision()).isGreaterThanOrEqualTo(3);
    assertThat(questions(accepted("ingress:web=required"))).doesNotContain("Nothing is exposed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web.workers=3                               | Workers per instance
          ingress:gate=required ingress:admin=5%      | No input has the routes
          gate=entry admin=entry                      | No input has the routes
          tasks:mail.optional=true                    | Requests succeed without
          tasks.optional=false                        | these outside services
          web:redis-cache=optional                    | also seem to cache reads
          billing=external web:billing=required       | BILLING_URL
          gate:admin=required                         | variables in these upstreams
          seed=none                                   | Taken for tasks
          """)
  void anAnswerClosesItsQuestion(String answers, String question) throws Exception {
    assertThat(questions(repository.read())).contains(question);
    assertThat(questions(accepted(answers))).doesNotContain(question);
  }

  @ParameterizedTest
  @CsvSource({
    "redis=none web:redis=none redis:worker=none",
    "db=none postgres=none web:postgres=none",
    "tasks=none api.pay.example=none gate:tasks=none",
    "db:web=none",
    "web:db.pool=none web:db.wait=none"
  })
  void whatIsAlreadyTrueIsAccepted(String corrections) throws Exception {
    accepted(corrections);
  }

  @Test
  void whatContradictsARemovalIsNot() throws Exception {
    assertThat(
            questions(
                repository
                    .corrected("redis=none", "web:redis=required", "web:redis.timeout=1s")
                    .read()))
        .contains(
            "web:redis does not apply: a correction leaves out redis",
            "web:redis.timeout does not apply: a correction leaves out redis");
  }

  @ParameterizedTest
  @CsvSource({
    "gate:tasks=required, 0.5, false",
    "gate:tasks=20% gate:tasks=required, 0.2, false",
    "gate:tasks=optional gate:tasks=20%, 0.2, true",
    "gate:tasks=1% gate:tasks.optional=true, 0.01, true",
    "gate.optional=true gate:tasks=required, 0.5, false"
  })
  void theShareAndTheNeedOfACallAreSeparateAndShownAsWritten(
      String corrections, double share, boolean isOptional) throws Exception {
    Starter draft = accepted(corrections).report().draft();

    assertThat(draft.graph().edges())
        .filteredOn(each -> each.to().equals("tasks"))
        .singleElement()
        .matches(each -> each.share() == share && each.isOptional() == isOptional);
    assertThat(
            ScenarioReader.read("scenario.yaml", draft.scenario()).machinery().services().edges())
        .filteredOn(each -> each.to().equals("tasks"))
        .singleElement()
        .matches(each -> each.share() == share && each.optional() == isOptional);
  }

  @ParameterizedTest
  @CsvSource({
    "web.workers=3, web:postgres, 45",
    "web:db.pool=none web:db.timeout=none, web:postgres, 0",
    "web:db.wait=5s web:db.pool=2 web.workers=3, web:postgres, 6",
    "gate:web.wait=5s gate:web.pool=7, gate:web, 7"
  })
  void aPoolHasTheStatedSizeOrIsAbsent(String answers, String call, int size) throws Exception {
    Scenario scenario =
        ScenarioReader.read("scenario.yaml", accepted(answers).report().draft().scenario());

    assertThat(
            Optional.ofNullable(scenario.machinery().services().application().pools().get(call))
                .map(Pool::size)
                .orElse(0))
        .isEqualTo(size);
  }

  @Test
  void theUsersOwnTimeoutIsStatedInADraftOrInPlace() throws Exception {
    assertThat(repository.corrected("users.patience=30s").writeProject().draft().scenario())
        .contains("requests: { timeout: 30s }");

    Path out = Path.of(repository.path("out"));
    ProjectAnswers.write(
        out,
        List.of("users.patience=1m", "web:db.pool=none", "gate:web.wait=1s", "gate:web.pool=3"));

    assertThat(out.resolve("scenario.yaml"))
        .content()
        .contains("requests: { timeout: 1m }", "pool: none", "pool: { size: 3, wait: 1s }");
    assertThat(Files.readAllLines(out.resolve("corrections.txt"))).hasSize(4);
  }
}
