package dev.skew.setup;

import static dev.skew.setup.InitEvidenceIT.deployment;
import static dev.skew.setup.InitEvidenceIT.env;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pools of a draft fit the limits of its database, unless the inputs say otherwise. */
class InitSizesIT {

  private final InitProject project;

  InitSizesIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  private DraftReport draft(String variable, String database) throws IOException {
    return project.draft(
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
    DraftReport report = draft(variable, database);

    assertThat(report.draft().isHealthy()).as(InitProject.text(report)).isTrue();
    assertThat(InitProject.text(report))
        .contains("The draft is healthy")
        .doesNotContain("Findings");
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
    DraftReport report =
        draft(
            "SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE=30",
            "image: postgres, command: -c max_connections=100");

    assertThat(InitProject.text(report))
        .contains(
            "The pools of web can open 600 connections, but max_connections of postgres is 100",
            "not healthy before any fault")
        .doesNotContain("The draft is healthy");
    assertThat(report.draft().isHealthy()).isFalse();
    assertThat(project.scenario()).contains("pool: 30");
  }

  @Test
  void poolsThatOpenOnDemandAreAFindingInAHealthyDraft() throws IOException {
    DraftReport report = draft("DB_POOL=25", "image: postgres, command: -c max_connections=100");

    assertThat(InitProject.text(report))
        .contains("can open 500 connections", "The draft is healthy");
    assertThat(report.draft().isHealthy()).isTrue();
  }
}
