package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.init.Decision;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proxies and ingresses: their replicas, their hosts and their settings. */
class InitProxiesTest {
  private static final String COMPOSE =
      """
      services:
        proxy: { image: nginx, ports: ["80:80"], volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"] }
        shop-1: { build: ., environment: [DB_HOST=db] }
        shop-2: { build: ./, environment: [DB_HOST=db, SEED=no], depends_on: [shop-1] }
        shop-3: { %s, environment: [DB_HOST=db] }
        db: { image: postgres }
      """;
  private static final String UPSTREAM =
      """
      upstream all { server shop-1:80; server shop-2:80; server shop-3:80; }
      server { location / { proxy_pass http://all; } }
      """;
  private static final String INGRESS =
      """
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: %1$s }
      spec:
        ingressClassName: %3$s
        rules:
          - host: %1$s.shop.example
            http: { paths: [{ path: /, backend: { service: { name: %2$s } } }] }
      """;

  private final InitRepository repository;

  InitProxiesTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  private void balance(String third) throws IOException {
    repository.write("compose.yaml", COMPOSE.formatted(third));
    repository.write("a.conf", UPSTREAM);
  }

  private void route(String classOfApi) throws IOException {
    repository.write(
        "all.yaml",
        InitRepository.server("front")
            + InitRepository.server("back")
            + INGRESS.formatted("www", "front", "public")
            + INGRESS.formatted("m", "front", "public")
            + INGRESS.formatted("api", "back", classOfApi));
  }

  private InitRepository.Result accepted(String... corrections) throws Exception {
    InitRepository.Result result = repository.corrected(corrections).read();
    assertThat(result.decisions()).noneMatch(each -> each.kind() == Decision.Kind.CORRECTION);
    return result;
  }

  @Test
  void theMembersOfAnUpstreamAreReplicasUnderAllTheirNames() throws Exception {
    balance("build: .");
    repository.write(
        "prometheus.yml",
        "scrape_configs: [{ job_name: fleet, static_configs: [{ targets: ['shop-2:80', 'shop-3:80'] }] }]");

    InitRepository.Result result = accepted("shop-2.workers=7", "shop-3:db.timeout=2s");

    assertThat(result.services()).containsExactly("shop*3", "postgres*1");
    assertThat(result.calls()).containsExactly("proxy -> shop", "shop -> db");
    assertThat(result.report().draft().scenario()).contains("concurrency: 7", "timeout: 2s");
    assertThat(result.report().draft().profile()).containsPattern("shop:[ {\\s]*job_name: fleet");
  }

  @Test
  void anotherProgramOrAnotherLocationIsNoReplica() throws Exception {
    balance("build: legacy");
    assertThat(accepted().services()).containsExactlyInAnyOrder("shop*2", "shop-3*1", "postgres*1");

    repository.write(
        "a.conf",
        "server { location /a { proxy_pass http://shop-1; } location /b { proxy_pass http://shop-2; } }");
    assertThat(accepted().services()).contains("shop-1*1", "shop-2*1");
  }

  @Test
  void aCorrectionLeavesOutOnlyTheReplicaThatItNames() throws Exception {
    balance("build: .");
    repository.writeProject();

    assertThat(accepted("shop-3=none").services()).contains("shop*2");
    assertThat(
            repository
                .corrected("shop-2=none", "shop-3=none")
                .writeProject()
                .draft()
                .graph()
                .lines())
        .containsExactly("proxy -> shop-1", "shop-1 -> db");
  }

  @Test
  void theHostsOfOneClassShareAnIngressAndKeepTheirLabels() throws Exception {
    route("public");
    InitProject project = new InitProject(repository.directory());

    assertThat(project.corrected("ingress-api:back=50%").init(repository.path("all.yaml")))
        .contains("ingress -> front, back");
    assertThat(project.scenario()).doesNotContain("service: ingress-");
    assertThat(
            project.query(
                "sum(nginx_ingress_controller_requests{host='api.shop.example', path='/', ingress='api'}) / sum(nginx_ingress_controller_requests)"))
        .isBetween(0.45, 0.55);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          inner  | zones=1               | ingress -> front; ingress-api -> back | false
          inner  | ingress:front=none    | ingress-api -> back                   | false
          inner  | ingress=none          | ingress-api -> back                   | false
          public | ingress:front=none    | ingress -> back                       | false
          public | api.shop.example=none | ingress -> front; front -> back       | false
          public | ingress=none          | ingress -> front, back                | true
          """)
  void anIngressOrItsLastRouteCanBeLeftOut(
      String classOfApi, String correction, String calls, boolean isAdded) throws Exception {
    route(classOfApi);

    InitRepository.Result result = accepted(correction);

    assertThat(String.join("; ", result.calls())).isEqualTo(calls);
    assertThat(result.report().draft().scenario().contains("added: [ingress]")).isEqualTo(isAdded);
  }

  @Test
  void usersNeedSomeRoute() throws Exception {
    route("public");

    assertThat(repository.corrected("ingress:front=none", "ingress:back=none").refusal())
        .contains("leave no service for users", "NAME=entry");
  }

  @Test
  void aProbedHostKeepsItsPaths() throws Exception {
    route("public");
    repository.write(
        "probe.yaml",
        """
        scrape_configs:
          - job_name: probes
            metrics_path: /probe
            static_configs: [{ targets: ["http://api.shop.example/healthz"] }]
            relabel_configs:
              - { source_labels: [__address__], target_label: __param_target }
              - { target_label: __address__, replacement: "blackbox:9115" }
        """);

    assertThat(accepted().report().draft().scenario())
        .contains("host: api.shop.example", "path: /, to: back", "path: /www.shop.example");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proxy:shop.timeout=600s | from: proxy, to: shop, timeout: 600s
          proxy.retries=2         | from: proxy, to: shop, retry: { attempts: 2 }
          proxy:shop-1.retries=2  | from: proxy, to: shop, retry: { attempts: 2 }
          proxy.workers=512       | concurrency: 512
          proxy.optional=false    | path: /, to: shop
          """)
  void aProxyTakesTheSettingsThatAScenarioHas(String answer, String written) throws Exception {
    balance("build: .");

    assertThat(accepted(answer).report().draft().scenario()).contains(written);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proxy.health=none     | proxy is an ingress, which has no setting health; its settings are timeout, retries, keepalive, workers
          proxy:shop=optional   | the routes of an ingress lead to applications
          proxy:db.timeout=1s   | proxy does not call postgres, but shop
          db.workers=4          | postgres is a data store; state the settings of the calls to it
          db:shop=required      | db makes no calls
          shop-1:shop-2=20%     | both are names of shop
          users.timeout=30s     | users.patience
          """)
  void aCorrectionThatDoesNotApplySaysWhy(String correction, String reason) throws Exception {
    balance("build: .");

    InitRepository.Result result = repository.corrected(correction).read();

    assertThat(result.decisions().get(0).prompt()).contains("does not apply", reason);
    assertThat(result.report().firstQuestions().get(0).text()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "bitnami/pgpool, postgres, postgres",
    "ghcr.io/postgresml/pgcat, postgres, postgres",
    "proxysql/proxysql, mysql, mysql",
    "mariadb/maxscale, mariadb, mysql",
    "mysql/mysql-router, mysql, mysql"
  })
  void aProxyOfADatabaseLeadsToItsServers(String proxy, String server, String role)
      throws Exception {
    repository.write(
        "compose.yaml",
        """
        services:
          web: { build: ., ports: ["80:80"], environment: { DATABASE_URL: "%3$s://pool/shop" } }
          pool: { image: %1$s, scale: 3 }
          db-0: { image: %2$s }
          db-1: { image: %2$s }
        """
            .formatted(proxy, server, role));

    assertThat(repository.writeProject().draft().scenario())
        .contains("{ role: %s, count: 2 }".formatted(role), "from: web, to: " + role)
        .doesNotContain("pgbouncer", "plain services stand in");
  }

  @Test
  void theCorrectionsOfTwoPartsOfADatabaseOutlastLaterDrafts() throws Exception {
    repository.write(
        "compose.yaml",
        """
        services:
          web: { build: ., ports: ["80:80"], environment: { DB_HOST: db-proxy } }
          db-proxy: { image: example/pool, environment: { DB_HOST: db-ha } }
          db-ha: { image: example/ha, scale: 3 }
        """);
    String atOnce =
        repository
            .corrected("db-ha=patroni", "db-proxy=pgbouncer")
            .writeProject()
            .draft()
            .scenario();

    assertThat(atOnce).contains("patroni: { enabled: true }", "pgbouncer: { enabled: true }");
    assertThat(repository.writeProject().draft().scenario()).isEqualTo(atOnce);
    assertThat(repository.corrected("db-proxy=pgbouncer").writeProject().draft().scenario())
        .isEqualTo(atOnce);
    assertThat(repository.corrected("db-proxy=").writeProject().corrections())
        .containsExactly("db-ha=patroni");
  }
}
