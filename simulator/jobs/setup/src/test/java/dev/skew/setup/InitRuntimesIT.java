package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A draft has the runtimes that its inputs show. */
class InitRuntimesIT {

  private InitProject project;

  @BeforeEach
  void create(@TempDir Path directory) {
    project = new InitProject(directory);
  }

  private String compose(String shop) throws IOException {
    return project.write(
        "compose.yaml",
        """
        services:
          shop: { ports: ["80:80"], depends_on: [db, stock], %s }
          stock: { build: stock, depends_on: [db] }
          db: { image: "postgres:15" }
        """
            .formatted(shop));
  }

  private String draft(String... sources) throws IOException {
    project.init(sources);
    return project.scenario();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          environment: [SPRING_PROFILES_ACTIVE=a];                      runtime: spring-boot }
          environment: [SERVER_TOMCAT_THREADS_MAX=50];                  runtime: spring-boot, concurrency: 50 }
          environment: [JAVA_OPTS=-Dspring.profiles.active=a];          runtime: spring-boot }
          command: gunicorn -w 3 app:app;                               runtime: gunicorn, concurrency: 3 }
          command: gunicorn app:app, environment: [WEB_CONCURRENCY=5];  runtime: gunicorn, concurrency: 5 }
          environment: [GUNICORN_CMD_ARGS=--workers=2 --threads=4];     runtime: gunicorn, concurrency: 8, workerTimeout: none }
          command: go run ./cmd/shop;                                   runtime: go }
          command: gunicorn -k uvicorn.workers.UvicornWorker app:app;   name: shop }
          environment: [SPRING_PROFILES_ACTIVE=a, SPRING_R2DBC_URL=b];  name: shop }
          environment: [SPRING_PROFILES_ACTIVE=a, GUNICORN_BIND=b];     name: shop }
          """)
  void settingsShowIt(String shop, String expected) throws IOException {
    assertThat(draft(compose(shop))).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({"openjdk:17, spring-boot", "python:3.12-slim, gunicorn"})
  void theImageOfALanguageIsOnlyAHint(String image, String runtime) throws IOException {
    assertThat(draft(compose("image: '" + image + "'")))
        .contains("only hint at; add runtime if one fits: shop (" + runtime + ")")
        .doesNotContain("runtime: ");
  }

  @ParameterizedTest
  @CsvSource({
    "tomcat_threads_busy_threads, spring-boot, false",
    "go_sql_open_connections, go, false",
    "go_goroutines, go, true",
    "flask_exporter_info, gunicorn, true"
  })
  void metricsShowIt(String metric, String runtime, boolean isAssumed) throws IOException {
    String scenario =
        draft(
            compose("build: a"),
            project.write("shop.prom", "# TYPE %s gauge\n%1$s 1\n".formatted(metric)));

    assertThat(scenario).contains("shop follows from the metric " + metric, "runtime: " + runtime);
    assertThat(scenario.contains("also fits other stacks: shop")).isEqualTo(isAssumed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
"""
environment: [MANAGEMENT_SERVER_PORT=9090];                                         scrapesNeedWorker: false
environment: [JAVA_TOOL_OPTIONS=-Dmanagement.server.port=9090];                     counted: false
environment: [MANAGEMENT_SERVER_PORT=8080];                                         runtime: spring-boot }
environment: [MANAGEMENT_SERVER_PORT=81], command: java -jar a --server.port=81;    runtime: spring-boot }
environment: [MANAGEMENT_SERVER_PORT=-1];                                           does not use: shop (management.server.port)
environment: [MANAGEMENT_SERVER_PORT];                                              does not use: shop (management.server.port)
environment: [MANAGEMENT_SERVER_PORT=81, SPRING_R2DBC_URL=b];                       does not use: shop (management.server.port)
environment: [SPRING_THREADS_VIRTUAL_ENABLED=true, SERVER_TOMCAT_THREADS_MAX=50];   concurrency: 8192
command: java -jar a --spring.threads.virtual.enabled=true;                         tomcat_threads_* is -1
environment: [SPRING_THREADS_VIRTUAL_ENABLED=true], command: java -Dspring.threads.virtual.enabled=false; runtime: spring-boot }
environment: { SPRING_APPLICATION_JSON: '{"server":{"tomcat.maxConnections":500}}' }; queue: 500
environment: [SERVER_TOMCAT_MBEANREGISTRY_ENABLED=false];                           tomcat_threads_* is missing
environment: [SPRING_PROFILES_ACTIVE=a];                                            server.tomcat.mbeanregistry.enabled is set
environment: [SPRING_PROFILES_ACTIVE=a, MANAGEMENT_HEALTH_DB_ENABLED=false];        calls: []
environment: [SPRING_DATASOURCE_HIKARI_MAXIMUMPOOLSIZE=7];                          pool: 7
environment: [SPRING_DATASOURCE_HIKARI_CONNECTION_TIMEOUT=250];                     shop (spring.datasource.hikari.connection-timeout)
volumes: ["./application.yml:/config/application.yml"];                             shop (management.server.port)
volumes: ["./application.properties:/config/application.properties"];               shop (spring.threads.virtual.enabled)
""")
  void aSpringSettingIsUsedOrMentioned(String shop, String expected) throws IOException {
    project.write("application.yml", "management:\n  server:\n    port: 9090\n");
    project.write("application.properties", "spring.threads.virtual.enabled = true\n");

    assertThat(project.init(compose(shop)) + project.scenario()).contains(expected);
  }

  @Test
  void anEnabledMbeanRegistryNeedsNoRemark() throws IOException {
    assertThat(draft(compose("environment: [SERVER_TOMCAT_MBEANREGISTRY_ENABLED=true]")))
        .doesNotContain("tomcat_threads");
  }

  @Test
  void guessesOverrideNoRuntime() throws IOException {
    assertThat(draft(compose("environment: [SPRING_PROFILES_ACTIVE=a]")))
        .contains(
            "defaultEdge: { retry: { attempts: 0 } }",
            "{ from: shop, to: postgres }",
            "{ from: shop, to: stock }",
            "{ from: stock, to: postgres, timeout: 3s, pool: 10 }");
  }

  @Test
  void anUnknownNumberOfProcessesIsAnAssumption() throws IOException {
    assertThat(draft(compose("command: gunicorn --env TOKEN=hunter2 app:app")))
        .contains("follows from its command", "concurrency: 4", "do not state: shop (4)")
        .doesNotContain("hunter2");
    project.assertPasses();
  }
}
