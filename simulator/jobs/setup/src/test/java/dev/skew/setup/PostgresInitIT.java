package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresInitIT {
  private final InitProject project;

  PostgresInitIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  private String init(String services) throws IOException {
    return project.init(project.write("compose.yaml", "services:\n" + services.indent(2)));
  }

  @Test
  void aPlainServerHasNoPatroni() throws IOException {
    String out =
        init(
            """
            web: { build: ., environment: { DATABASE_URL: "postgres://db/shop" } }
            db: { image: "postgres:16" }
            """);

    assertThat(out).contains("web -> db\n");
    assertThat(project.scenario())
        .contains("{ role: postgres }", "postgres: { patroni: { enabled: false } }")
        .doesNotContain("etcd");
    project.assertPasses();
  }

  @Test
  void spiloGetsAnEtcdAndPgBouncerRunsOnItsHosts() throws IOException {
    String out =
        init(
            """
            web: { build: ., environment: { DB_HOST: pool } }
            pool: { image: edoburu/pgbouncer, scale: 4 }
            db: { image: "ghcr.io/zalando/spilo-16:3.2-p3", scale: 2 }
            """);

    assertThat(out)
        .contains("web -> postgres\n", "need them: etcd for postgres")
        .doesNotContain("-> etcd", "Unknown callers");
    assertThat(project.scenario())
        .contains(
            "{ role: postgres, count: 2 }",
            "{ role: etcd, count: 3 }",
            "{ patroni: { enabled: true }, pgbouncer: { enabled: true } }");
    project.assertPasses();
  }

  @Test
  void variablesAndCommandsTellThePrograms() throws IOException {
    String out =
        init(
            """
            web: { build: ., environment: { DB_HOST: a } }
            a: { image: "postgres:16", environment: [PATRONI_NAME=a] }
            b: { build: ., environment: [PATRONI_NAME=b] }
            kv: { image: patroni, command: etcd --name kv }
            stats: { image: prometheuscommunity/postgres-exporter, environment: [PATRONI_NAME=a] }
            """);

    assertThat(out).doesNotContain("-> etcd", "need them");
    assertThat(project.scenario())
        .contains("{ role: postgres, count: 2 }", "{ role: etcd }", "patroni: { enabled: true }");
  }

  @ParameterizedTest
  @CsvSource({
    "DATABASE_URL=postgresql://a.rds.example/shop, false",
    "PGHOST=a.rds.example, false",
    "DATABASE_URL=postgresql://a.rds.example:6432/shop, true",
    "PGBOUNCER_HOST=a.rds.example, true"
  })
  void anAddressIsEnough(String variable, boolean hasPooler) throws IOException {
    assertThat(init("web: { build: ., environment: ['" + variable + "'] }"))
        .contains("web -> postgres\n");
    assertThat(project.scenario()).contains("{ role: postgres }");
    assertThat(project.scenario().contains("pgbouncer: { enabled: true }")).isEqualTo(hasPooler);
  }

  @Test
  void aPortTellsThePoolerFromTheServer() throws IOException {
    init(
        """
        web: { build: ., environment: { DATABASE_URL: "postgres://pool/shop" } }
        pool: { build: pool, expose: [6432] }
        db: { image: postgres }
        """);

    assertThat(project.scenario()).contains("{ role: postgres }", "pgbouncer: { enabled: true }");
  }
}
