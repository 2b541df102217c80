package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Decision;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of several directories is production. */
class InitEnvironmentsTest {
  private final InitRepository repository;

  InitEnvironmentsTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  @Test
  void theExactNameWinsOverADirectoryThatOnlyLiesBelowLive() throws Exception {
    InitRepository sample = InitRepository.sample("environment-suffix");
    InitRepository.Result result = sample.read();

    assertThat(result.services()).containsExactly("shop*2");
    assertThat(result.notes()).containsPattern("production deployment \\(\\S*live/production");
    assertThat(result.decisions()).noneMatch(each -> each.kind() == Decision.Kind.ENVIRONMENT);
    assertThat(sample.in("dev-blue").read().services())
        .containsExactlyInAnyOrder("shop*2", "preview*2");
  }

  @ParameterizedTest
  @CsvSource({
    "k8s/production, k8s/dev-anything, production, ''",
    "k8s/production, k8s/prod-canary, production, prod-canary",
    "k8s/prod, k8s/prod-a, prod, prod-a",
    "live/production, live/blue, production, production-blue",
    "k8s/prod-blue, k8s/prod-green, prod-blue, prod-green",
    "k8s/prod-eu, k8s/prod-us, production-eu, production-us"
  })
  void severalThatCouldBeProductionAreTheFirstQuestion(
      String first, String second, String chosen, String rival) throws Exception {
    repository.write(first + "/all.yaml", InitRepository.app("web", 3));
    repository.write(
        second + "/all.yaml", InitRepository.app("web", 1) + InitRepository.app("extra", 1));

    InitRepository.Result result = repository.read();

    assertThat(result.services()).containsExactly("web*3");
    if (rival.isEmpty()) {
      assertThat(result.decisions()).noneMatch(each -> each.kind() == Decision.Kind.ENVIRONMENT);
      return;
    }
    assertThat(result.decisions().get(0).choices())
        .flatMap(Decision.Choice::corrections)
        .containsExactly("env=" + chosen, "env=" + rival);
    assertThat(InitProject.text(result.report()))
        .startsWith("Which environment is production?")
        .contains("--env " + rival);
    InitRepository.Result answered = repository.corrected("env=" + rival).read();
    assertThat(answered.services()).containsExactlyInAnyOrder("web*1", "extra*1");
    assertThat(answered.decisions()).noneMatch(each -> each.kind() == Decision.Kind.ENVIRONMENT);
    assertThat(repository.corrected("env=" + rival).in(chosen).read().services())
        .containsExactly("web*3");
  }

  private void deploy(String path, int replicas) throws Exception {
    repository.write(
        path,
        path.contains("compose")
            ? "services: { web: { image: example/web, scale: %d } }".formatted(replicas)
            : InitRepository.app("web", replicas));
  }

  @ParameterizedTest
  @CsvSource({
    "deploy/k8s/all.yaml, docker-compose.prod.yml, deploy/k8s/, docker-compose.prod.yml",
    "k8s/prod/all.yaml, docker-compose.prod.yml, k8s/prod/, docker-compose.prod.yml",
    "all.yaml, compose.yaml, ./, compose.yaml",
    "k8s/AWS/web/all.yaml, k8s/gcp/web/all.yaml, k8s/AWS/, k8s/gcp/",
    "k8s/all.yaml, k8s/old/all.yaml, k8s/, k8s/old/",
    "a/compose.yaml, b/compose.yaml, a/compose.yaml, b/compose.yaml",
    "compose.prod.yaml, x/compose.prod-image.yaml, compose.prod.yaml, x/compose.prod-image.yaml"
  })
  void deploymentsThatNoNameTellsApartAreChosenByPath(
      String first, String second, String chosen, String rival) throws Exception {
    deploy(first, 3);
    deploy(second, 1);
    repository.write("rules/prod/rules.yml", InitRepository.RULES);

    Decision question = repository.read().decisions().get(0);

    assertThat(question.kind()).isEqualTo(Decision.Kind.ENVIRONMENT);
    assertThat(question.choices())
        .flatMap(Decision.Choice::corrections)
        .containsExactly("env=" + chosen, "env=" + rival);
    for (String answer : List.of(chosen, rival)) {
      InitRepository.Result result = repository.corrected("env=" + answer).read();
      assertThat(result.services()).containsExactly(answer.equals(chosen) ? "web*3" : "web*1");
      assertThat(result.report().rules()).hasSize(1);
      assertThat(result.report().notes().questions())
          .noneMatch(each -> each.text().startsWith("Read the"));
    }
  }

  @Test
  void aChosenDirectoryTakesNothingFromItsRival() throws Exception {
    deploy("k8s/a/web/all.yaml", 3);
    deploy("k8s/b/web/all.yaml", 1);
    repository.write("k8s/b/extra/all.yaml", InitRepository.app("extra", 1));
    repository.write("shared/all.yaml", InitRepository.app("login", 1));

    assertThat(repository.in("k8s/a").read().services())
        .containsExactlyInAnyOrder("web*3", "login*1");
    assertThat(repository.in("k8s/c").refusal()).contains("no such deployment", "k8s/a/web/");
  }

  @Test
  void aComposeFileThatNamesNoEnvironmentIsNoRivalOfProduction() throws Exception {
    deploy("k8s/prod/all.yaml", 3);
    deploy("compose.yaml", 1);

    assertThat(repository.read().decisions())
        .noneMatch(each -> each.kind() == Decision.Kind.ENVIRONMENT);
  }
}
