package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ComposeAddress;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A draft keeps the names of a Compose project, and none of its secrets. */
class InitComposeNamesTest {
  private static final String TICKETS =
      """
      services:
        proxy:
          image: nginx:1.27
          ports: ["80:80"]
          depends_on: [api]
        api:
          image: registry.example/tickets-api:1.4.0
          environment:
            DATABASE_URL: postgres://tickets@db:5432/tickets
            REDIS_URL: redis://cache:6379/0
          depends_on: [db, cache]
          deploy: { replicas: 2 }
          restart: unless-stopped
        worker:
          image: registry.example/tickets-worker:1.4.0
          environment:
            DATABASE_URL: postgres://tickets@db:5432/tickets
            REDIS_URL: redis://cache:6379/1
          depends_on: [db, cache]
        db:
          image: postgres:16
          volumes: [pg:/var/lib/postgresql/data]
        cache:
          image: redis:7
      volumes: { pg: {} }
      """;

  private final InitRepository repository;

  InitComposeNamesTest(@TempDir Path directory) {
    this.repository = new InitRepository(directory);
  }

  @Test
  void theProjectItsServicesAndTheirAddressesKeepTheirNames() throws Exception {
    Scenario scenario = read(draft("Tickets/compose.yaml", TICKETS));

    assertThat(scenario.name()).isEqualTo("tickets");
    assertThat(containers(scenario))
        .containsExactlyInAnyOrder(
            "tickets-proxy-1 proxy-0",
            "tickets-api-1 api-0",
            "tickets-api-2 api-1",
            "tickets-worker-1 worker-0",
            "tickets-cache-1 cache-0",
            "tickets-db-1 postgres-0");
    assertThat(ComposeFacts.of(scenario).addressesOf("api"))
        .containsExactly(
            new ComposeAddress("DATABASE_URL", "postgres://db:5432", "postgres"),
            new ComposeAddress("REDIS_URL", "redis://cache:6379", "cache"));
  }

  @Test
  void aVariableOutranksTheNameInTheFileWhichOutranksTheDirectory() throws Exception {
    String named = "name: box_office\n" + TICKETS;
    assertThat(ComposeFacts.of(read(draft("a/compose.yaml", named))).project())
        .isEqualTo("box_office");

    repository.write("a/.env", "COMPOSE_PROJECT_NAME=007\n");
    Scenario scenario = read(draft("a/compose.yaml", named));

    assertThat(ComposeFacts.of(scenario).project()).isEqualTo("007");
    assertThat(scenario.name()).isEqualTo("app-007");
  }

  @Test
  void onlyTheSchemeTheHostAndThePortOfAnAddressAreCopied() throws Exception {
    repository.write(
        "shop/app.env", "SHOP_DB=mysql+pymysql://ann:p@ss:hunter2@shop_db:3306/hunter2\n");
    String text =
        draft(
            "shop/docker-compose.yml",
            """
            services:
              web_app:
                build: .
                ports: ["80:80"]
                env_file: app.env
                environment: [DB_PASSWORD=hunter2, "PRICES_URL=http://prices:3000/v1?token=hunter2"]
              prices: { build: prices }
              mysql_db: { image: "mysql:8", container_name: shop_db }
            """);

    assertThat(text).doesNotContain("hunter2", "ann:");
    assertThat(containers(read(text))).contains("shop_db mysql-0", "shop-web_app-1 web-app-0");
    assertThat(ComposeFacts.of(read(text)).addressesOf("web-app"))
        .map(ComposeAddress::value)
        .containsExactly("mysql://shop_db:3306", "http://prices:3000");
  }

  @Test
  void theMachineOfADatabaseBelongsToItsServerAndNotToItsPooler() throws Exception {
    String text =
        draft(
            "blog/compose.yaml",
            """
            services:
              web: { build: ., ports: ["80:80"], environment: { DB_HOST: pool }, depends_on: [pool] }
              pool: { image: edoburu/pgbouncer }
              db: { image: "postgres:16" }
            """);

    assertThat(containers(read(text))).containsExactly("blog-web-1 web-0", "blog-db-1 postgres-0");
  }

  @Test
  void aDraftOfManifestsHasNoComposeProject() throws Exception {
    Scenario scenario = read(draft("k8s/web.yaml", InitRepository.server("web")));

    assertThat(ComposeFacts.of(scenario).isPresent()).isFalse();
    assertThat(scenario.name()).isEqualTo("my-system");
  }

  private String draft(String file, String text) throws Exception {
    return repository.read(repository.write(file, text)).report().draft().scenario();
  }

  private static Scenario read(String text) throws Exception {
    return ScenarioReader.read("scenario.yaml", text);
  }

  private static List<String> containers(Scenario scenario) {
    return ComposeFacts.of(scenario).containers(scenario.topology()).stream()
        .map(each -> each.name() + " " + each.node())
        .toList();
  }
}
