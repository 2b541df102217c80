package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitComposeIT {

  private static final String SHOP =
      """
      x-common: &common
        depends_on: [collector]
        restart: always
      services:
        nginx: { image: "nginx:1.27", ports: ["80:80"], depends_on: [web] }
        web:
          <<: *common
          build: .
          ports: [{ target: 8000, published: 8000 }]
          deploy: { replicas: "${WEB_REPLICAS:-2}" }
          environment:
            DATABASE_URL: mongodb://ann:hunter2@${DB_HOST}/shop
            REDIS_URL: redis://cache
            FRONTEND_URL: https://shop.example
            ORDERS_ADDR:
            OTEL_EXPORTER_OTLP_ENDPOINT: http://collector:4317
        orders:
          build: orders
          env_file: orders.env
          environment: [WEB_URL=http://web:8000, PAYMENTS_URL=https://api.pay.example/v1?key=hunter2]
          depends_on: { migrate: { condition: service_completed_successfully } }
        mailer: { extends: { file: common.yml, service: consumer } }
        audit: { extends: mailer }
        migrate: { build: . }
        debug: { image: busybox, profiles: [debug] }
        db: { image: "mongo:8" }
        cache: { image: "valkey/valkey:8" }
        bus: { image: "rabbitmq:4-management" }
        collector: { image: otel/opentelemetry-collector-contrib }
        users: { image: grafana/k6, command: "run -e URL=http://nginx" }
      """;

  private final InitProject project;

  InitComposeIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  private String shop() throws IOException {
    project.write(".env", "DB_HOST=db\nORDERS_ADDR=orders:9000\n");
    project.write("orders.env", "BROKER=amqp://guest:hunter2@bus\n");
    project.write("common.yml", "services: { consumer: { build: ., links: ['bus:mq'] } }");
    return project.write("compose.yaml", SHOP);
  }

  @Test
  void aProjectBecomesAScenarioThatPasses() throws IOException {
    String out = project.init(shop());

    assertThat(out)
        .contains("nginx -> web\n", "web -> db, cache?, orders\n", "bus -> mailer, audit\n")
        .contains("orders -> bus, api.pay.example\n")
        .contains("close a cycle: orders -> web", "profile starts: debug", "run once: migrate")
        .contains("do not depend on: collector", "workloads replace: users");
    assertThat(project.scenario())
        .contains("service: web, count: 2", "cachedIn: cache", "stands in for MongoDB")
        .contains(
            "{ from: orders, to: bus, share: 50% }", "{ from: orders, to: bus-audit, share: 50% }")
        .contains("# - Calls that would close a cycle: orders -> web");
    assertThat(out + project.scenario() + project.profile()).doesNotContain("hunter2", "ann");
    project.assertPasses();
  }

  @Test
  void laterFilesOverrideAndResetEarlierOnes() throws IOException {
    String override =
        """
        include: [extra/search.yaml]
        services:
          web:
            environment: { REDIS_URL: !reset null, SEARCH_HOST: search }
          orders: { environment: !override [] }
          audit: !reset null
        """;
    project.write("extra/search.yaml", "services: { search: { image: '${IMAGE}' } }");
    project.write("extra/.env", "IMAGE=opensearchproject/opensearch");

    assertThat(project.init(shop(), project.write("override.yaml", override)))
        .contains("web -> db, orders, search\n", "orders -> bus\n", "search (Elasticsearch)")
        .doesNotContain("audit");
  }

  @Test
  void aServiceCannotTakeTheNameOfARoleAndMariaDbIsSimulated() throws IOException {
    String compose =
        """
        services:
          client: { build: ., ports: ["3000:3000"], depends_on: [My_API] }
          My_API: { build: ., ports: ["8080:8080"], environment: { DB_HOST: db } }
          db: { image: "mariadb:11", ports: ["3306:3306"] }
        """;

    assertThat(project.init(project.write("stack.yml", compose)))
        .contains("ingress -> client\n", "client -> My_API\n", "My_API -> db\n");
    assertThat(project.scenario())
        .contains("from: client-app, to: my-api", "from: my-api, to: mysql");
    assertThat(project.scenario()).contains("{ role: mysql }");
  }

  @Test
  void theServersOfASimulatedSystemFormOneCluster() throws IOException {
    String compose =
        """
        services:
          api: { build: ., command: "serve --endpoints=http://kv1:2379,http://kv2:2379" }
          kv1: { image: &etcd "quay.io/coreos/etcd:v3.5.0" }
          kv2: { image: *etcd }
          kv3: { image: *etcd }
        """;

    project.init(project.write("compose.yaml", compose));

    assertThat(project.scenario()).contains("{ role: etcd, count: 3 }", "from: api, to: etcd");
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    project.write("out/profile.yml", "mine");

    assertThat(project.refusal(shop())).contains("profile.yml: already exists");
    assertThat(project.profile()).isEqualTo("mine");
    assertThat(project.directory().resolve("out/scenario.yaml")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          services: { a: { extends: a } }                  | input.yaml:1:27: services.a.extends: extends itself
          services: { a: { extends: b } }                  | extends an unknown service
          services: { a: { build: ., scale: many } }       | services.a.scale: must be a number
          services: { a: { build: ., ports: 80 } }         | services.a.ports: must be a list
          services: [a                                     | invalid YAML
          name: nothing                                    | input.yaml: unknown kind of input
          name: {{ .Values.name }}                         | run helm template CHART
          """)
  void badInputGetsItsPlaceAndRemedy(String text, String message) throws IOException {
    String refusal = project.refusal(project.write("input.yaml", text));

    assertThat(refusal).contains(message);
    assertThat(project.directory().resolve("out")).doesNotExist();
  }

  @Test
  void tooManyServicesAreRefused() throws IOException {
    String compose =
        IntStream.range(0, 101)
            .mapToObj(i -> "  s" + i + ": { build: . }\n")
            .collect(Collectors.joining("", "services:\n", ""));

    assertThat(project.refusal(project.write("compose.yaml", compose)))
        .contains("more than 100 services");
  }

  @Test
  void traefikLabelsAreRoutes() throws IOException {
    String compose =
        """
        services:
          proxy: { image: "traefik:v3", ports: ["80:80"] }
          api: { build: ., labels: ["traefik.http.routers.api.rule=Host(`a.example`) && PathPrefix(`/x`)"] }
        """;

    project.init(project.write("compose.yaml", compose));

    assertThat(project.scenario()).contains("host: a.example", "routes: [{ path: /x, to: api }]");
  }

  @Test
  void aSharedListOfAddressesAddsOnlyCallsToWhatNothingElseCalls() throws IOException {
    project.write("all.env", "WEB_URL=http://web\nCART_URL=http://cart\nTAX_URL=http://tax\n");
    String compose =
        """
        services:
          web: { build: ., ports: ["80:80"], env_file: all.env }
          cart: { build: ., env_file: all.env, environment: [RATES_URL=http://tax] }
          tax: { build: . }
        """;

    assertThat(project.init(project.write("compose.yaml", compose)))
        .contains("web -> cart\n", "cart -> tax\n");
  }

  @Test
  void aStartOrderIsNoCallIfAnotherServiceHasTheAddress() throws IOException {
    String compose =
        """
        services:
          web: { build: ., ports: ["80:80"], environment: [CART_URL=http://cart], depends_on: [tax, ads] }
          cart: { build: ., environment: [TAX_URL=http://tax] }
          tax: { build: . }
          ads: { build: . }
        """;

    assertThat(project.init(project.write("compose.yaml", compose)))
        .contains("web -> cart, ads\n", "Only a start order, and no call: web -> tax");
  }
}
