package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Corrections and edits change a draft, and outlast the next one. */
class InitCorrectionsIT {

  private static final String SHOP =
      """
      services:
        web: { build: ., ports: ["80:80"], depends_on: [cart, db, redis, mail] }
        cart: { build: ., depends_on: [db] }
        admin: { build: ., ports: ["81:80"], depends_on: [db] }
        jobs: { build: ., depends_on: [redis] }
        db: { image: postgres }
        redis: { image: redis }
        mail: { image: mailpit }
        grafana: { image: grafana/grafana }
      """;

  private final InitProject project;
  private final String compose;

  InitCorrectionsIT(@TempDir Path directory) throws IOException {
    this.project = new InitProject(directory);
    this.compose = project.write("compose.yaml", SHOP);
  }

  private void edit(String from, String to) throws IOException {
    assertThat(project.scenario()).contains(from);
    project.write("out/scenario.yaml", project.scenario().replace(from, to));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web:cart=optional   | { from: web, to: cart, optional: true }  | ~
          web:cart=12.5%      | { from: web, to: cart, share: 12.5% }    | ~
          web:cart=none       | { from: cart, to: postgres               | from: web, to: cart
          web:mail=required   | mail, share: 1%, optional: false }       | ~
          admin:cart=required | from: admin, to: cart,                   | ~
          web:redis=required  | to: redis, optional: false               | cachedIn
          redis:jobs=required | consumer: jobs                           | name: poll
          ingress:admin=none  | routes: [{ path: /, to: web }]           | ~
          ingress:admin=5%    | to: admin, share: 5%                     | ~
          cart=entry          | routes: [{ path: /, to: cart }]          | ~
          cart=external       | { name: cart, external: {} }             | from: cart
          cart=none           | { from: web, to: postgres                | cart,
          db=mysql            | { role: mysql }                          | postgres
          postgres=mongodb    | stands in for MongoDB                    | role: postgres
          grafana=application | { name: grafana }                        | ~
          users=200/s         | rate: 200/s                              | --set users
          wbe:cart=none       | fit nothing in the draft: wbe:cart       | ~
          """)
  void aCorrectionChangesTheDraft(String correction, String present, String absent)
      throws IOException {
    project.corrected(correction).init(compose);

    assertThat(project.scenario()).contains(present).doesNotContain(absent);
  }

  @Test
  void aCorrectionAddsWhatTheInputsLack() throws IOException {
    assertThat(project.corrected("search=elasticsearch", "web:search=20%").init(compose))
        .contains("mail?, search\n");
  }

  @ParameterizedTest
  @CsvSource({"shop-team, true", "critical, false", "warning, false"})
  void aTeamsOwnSeverityPagesUntilItHasARouting(String severity, boolean isAssumed)
      throws IOException {
    String rules =
        "groups: [{ name: a, rules: [{ alert: Down, expr: up == 0, labels: { severity: %s } }] }]";
    project.write("in/compose.yaml", "services: { web: { build: . } }");
    project.write("in/rules.yml", rules.formatted(severity));
    String inputs = project.directory().resolve("in").toString();
    Path routing = project.directory().resolve("out/alertmanager.yml");

    project.init(inputs);

    assertThat(routing.toFile().exists()).isEqualTo(isAssumed);
    if (isAssumed) {
      assertThat(routing).content().contains("severity=~\"shop-team\"", "pagerduty_configs");
      project.write("out/alertmanager.yml", "# ours");
      project.init(inputs);
      assertThat(routing).hasContent("# ours");
    }
  }

  @Test
  void aProxyKeepsTheShareOfARoute() throws IOException {
    String proxied =
        "services: { nginx: { image: nginx, ports: ['80:80'], depends_on: [web, api] }, web: { build: . }, api: { build: . } }";
    project.corrected("nginx:api=30%").init(project.write("compose.yaml", proxied));

    assertThat(project.scenario()).containsPattern("to: api, share: 30%|to: web, share: 70%");
  }

  @Test
  void correctionsThatLeaveNoServiceAreRefused() throws IOException {
    String single =
        project.write("compose.yaml", "services: { web: { build: . }, db: { image: postgres } }");

    assertThat(project.corrected("web=none").refusal(single))
        .contains("leave no service for users");
  }

  @Test
  void commentsStayAndARemovalThatAnEditPreventsIsReported() throws IOException {
    project.write("out/corrections.txt", "web:mail=required # for receipts\n");
    project.init(compose);
    edit(
        "{ from: web, to: mail, share: 1%, optional: false }",
        "{ from: web, to: mail, share: 1%, optional: false, timeout: 1s }");
    edit("{ from: cart, to: postgres, pool: 10 }", "{ from: cart, to: postgres, pool: 7 }");

    assertThat(project.corrected("cart:postgres=none").init(compose))
        .contains("removing a line that you edited");
    assertThat(project.directory().resolve("out/corrections.txt"))
        .hasContent("web:mail=required # for receipts\ncart:postgres=none");
  }

  @Test
  void anInvalidCorrectionIsRefusedWithItsForm() throws IOException {
    String refusal = project.corrected("web:cart=maybe", "db=oracle").refusal(compose);

    assertThat(refusal)
        .contains("'web:cart=maybe' is invalid; expected required, optional", "postgresql");
    assertThat(project.directory().resolve("out")).doesNotExist();
  }

  @Test
  void theNextDraftKeepsCorrectionsAndEdits() throws IOException {
    project.corrected("web:cart=optional", "users=50/s").init(compose);
    edit("- { name: cart }", "- { name: cart, work: 7ms }");
    project.write("compose.yaml", SHOP.replace("cart: { build: .,", "cart: { build: ., scale: 3,"));

    assertThat(project.corrected("users=").init(compose)).contains("kept your edits of");
    assertThat(project.scenario())
        .startsWith("# yaml-language-server: $schema=.skew/scenario.schema.json\n")
        .contains("work: 7ms", "to: cart, optional: true", "service: cart, count: 3", "rate: 10/s");
    assertThat(project.directory().resolve("out/corrections.txt")).hasContent("web:cart=optional");
    assertThat(project.directory().resolve("out/.skew/scenario.schema.json")).isNotEmptyFile();
  }

  @Test
  void anEditWinsOverANewLineAndSaysSo() throws IOException {
    project.init(compose);
    edit("{ from: web, to: cart }", "{ from: web, to: cart, timeout: 1s }");

    assertThat(project.corrected("web:cart=optional").init(compose))
        .contains("instead of: - { from: web, to: cart, optional: true }");
    assertThat(project.scenario()).contains("to: cart, timeout: 1s");
  }

  @Test
  void editsThatNoLongerFitStopTheDraft() throws IOException {
    project.init(compose);
    edit("{ from: web, to: cart }", "{ from: web, to: cart, timeout: 1s }");
    String edited = project.scenario();

    assertThat(project.corrected("cart=none").refusal(compose))
        .contains("your edits do not fit the new draft");
    assertThat(project.scenario()).isEqualTo(edited);
    assertThat(project.directory().resolve("out/corrections.txt")).doesNotExist();
  }
}
