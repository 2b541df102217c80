package dev.skew.serve.cli.scenario;

import static dev.skew.serve.cli.scenario.InitEvidenceTest.deployment;
import static dev.skew.serve.cli.scenario.InitEvidenceTest.env;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pools of a draft fit the limits of its database, unless the inputs say otherwise. */
class InitSizesTest {

  private final InitProject project;

  InitSizesTest(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  private Terminal.Answer draft(String variable, String database) throws IOException {
    return project.tryInit(
        project.write(
            "compose.yaml",
            """
            services:
              web: { build: ., scale: 20, environment: [%s], depends_on: [db] }
              db: { %s }
            """
                .formatted(variable, database)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A=b                      | image: postgres                                  | max_connections: 300
          A=b                      | image: mysql                                     | maxConnections: 300
          A=b                      | image: pgbouncer                                 | maxClientConn: 300
          SPRING_PROFILES_ACTIVE=a | image: postgres                                  | max_connections: 300
          A=b                      | image: postgres, command: -c max_connections=90  | pool: 4
          A=b                      | image: mysql, command: --max-connections=500     | maxConnections: 500
          """)
  void whatIsAssumedFitsWhatIsStated(String variable, String database, String expected)
      throws IOException {
    Terminal.Answer answer = draft(variable, database);

    assertThat(answer.exitCode()).as(answer.out() + answer.err()).isZero();
    assertThat(answer.out()).contains("The draft is healthy").doesNotContain("Findings");
    assertThat(project.scenario()).contains(expected);
  }

  @Test
  void theLimitHasRoomForTheAutoscalerAndARollout() throws IOException {
    String autoscaler =
        "---\n{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: web, namespace: shop }, spec: { scaleTargetRef: { kind: Deployment, name: web }, maxReplicas: 24 } }";
    project.init(
        project.write(
            "app.yaml",
            deployment("web", 12, env("DATABASE_URL=postgres://db.example.net/shop"))
                + autoscaler));

    assertThat(project.scenario()).contains("max_connections: 400");
  }

  @Test
  void statedSizesThatDoNotFitAreAFinding() throws IOException {
    Terminal.Answer answer =
        draft(
            "SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE=30",
            "image: postgres, command: -c max_connections=100");

    assertThat(answer.out())
        .contains(
            "The pools of web can open 600 connections, but max_connections of postgres is 100",
            "not healthy before any fault")
        .doesNotContain("The draft is healthy");
    assertThat(answer.exitCode()).isOne();
    assertThat(project.scenario()).contains("pool: 30");
  }

  @Test
  void poolsThatOpenOnDemandAreAFindingInAHealthyDraft() throws IOException {
    Terminal.Answer answer =
        draft("DB_POOL=25", "image: postgres, command: -c max_connections=100");

    assertThat(answer.out()).contains("can open 500 connections", "The draft is healthy");
    assertThat(answer.exitCode()).isZero();
  }
}
