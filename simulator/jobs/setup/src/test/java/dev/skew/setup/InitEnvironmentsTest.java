package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Decision;
import java.nio.file.Path;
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
}
