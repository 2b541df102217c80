package dev.skew.monitoring.repository;

import static dev.skew.monitoring.Sample.yaml;
import static dev.skew.monitoring.Summaries.list;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Sample;
import dev.skew.monitoring.TeamFiles;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepositoryTest {
  private static final String RULES = "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"kind" : "Service"}                | DEPLOYMENT
          a: "groups:\\nexpr: up"             | RULES
          {alert: a, expr: b}                 | RULES
          groups: [admins]                    | ''
          {scrape_configs: [], positions: {}} | ''
          modules: {a: {prober: http}}        | PROBER
          policies: [{receiver: a}]           | GRAFANA
          route: {receiver: a}                | ROUTING
          receivers: [{slack_configs: []}]    | ROUTING
          receivers: {otlp: {}}               | ''
          route: {path: /shop}                | ''
          {openapi: 3, components: {}}        | ''
          '# kind: Service'                   | ''
          """)
  void theKeysOfATextShowItsSubjects(String text, String subjects) {
    assertThat(list(Subject.of(text), Subject::name)).isEqualTo(subjects);
  }

  @Test
  void theDefinitionOfAResourceIsNotAboutItsKind() {
    assertThat(Subject.of("---\nkind: CustomResourceDefinition\nnames: {kind: Prometheus}"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yml    | ''      | a: b: c     | INVALID
          a.yml    | z: $FAR | a: b: c     | INVALID
          a.yml    | ''      | a: $NEAR: c | TEMPLATE
          a.yml.j2 | ''      | a: b: c     | TEMPLATE
          """)
  void aFileThatDoesNotParseIsInvalidUnlessItMayBeRendered(
      String name, String before, String line, UnreadFile.Cause cause) {
    Repository repository = Sample.of(name, before + "\nrule_files: []\n" + line).repository();

    assertThat(list(repository.unread(), each -> each.cause() + " " + each.origin()))
        .isEqualTo(cause + " " + name + ":3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a: $VALUE         | true
          a: ENC[b]         | true
          '# $VALUE'        | false
          a: "{{ $value }}" | false
          """)
  void aPlaceholderOutsideACommentMakesATemplate(String line, boolean isTemplate) {
    assertThat(yaml("b: c\n" + line).isTemplate()).isEqualTo(isTemplate);
  }

  @Test
  void filesInsideOtherFilesAreReadWithTheirLines() {
    String encoded = Base64.getEncoder().encodeToString(RULES.getBytes(StandardCharsets.UTF_8));
    Repository repository =
        Sample.of(
                "a.yaml",
                """
      kind: List
      items:
        - kind: ConfigMap
          data:
            notes.md: "%1$s"
            a.yml: |
              # a comment
              %1$s
        - {kind: Secret, data: {b.yml: %2$s}}
        - {kind: Secret, stringData: {c.yml: "%1$s"}}
      ---
      services: {}
      configs: {d: {content: "%1$s"}}
      """
                    .formatted(RULES, encoded))
            .repository();

    assertThat(repository.documents())
        .filteredOn(each -> each.has("groups"))
        .map(each -> each.origin().line())
        .containsExactly(8, 9, 10, 13);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yml        | vendor/a.yml
          vendor/*.yml | ''
          """)
  void rulesAmongExamplesCountOnlyIfTheServerListsTheirDirectory(String pattern, String skipped) {
    Repository repository =
        Sample.of("a.yml", RULES)
            .with("vendor/a.yml", RULES)
            .with("docs/b.yml", "kind: Service")
            .with("p.yml", "{scrape_configs: [], rule_files: [" + pattern + "]}")
            .repository();

    assertThat(String.join(", ", repository.skipped())).isEqualTo(skipped);
    assertThat(repository.manifests()).isEmpty();
  }

  @Test
  void dataCachesAndUnchangedDraftsAreNotRead() {
    Sample sample =
        Sample.of("a.json", "{\"groups\": [{\"expr\": 1}]}")
            .with("data.json", "{\"kind\": \"Service\"}")
            .with("node_modules/a.yml", RULES)
            .with("draft.yml", RULES)
            .with(".skew/draft.yml", RULES);

    assertThat(list(sample.repository().documents(), ConfigFile::id)).isEqualTo("a.json");
    assertThat(sample.repository().manifests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yaml             | {kind: ConfigMap, metadata: {name: a}, data: {b: c}} | ConfigMap a [b]
          a.yaml             | {kind: ExternalSecret, spec: {target: {name: a}, data: [{secretKey: b}]}} | Secret a [b]
          a.yaml             | {kind: ExternalSecret, spec: {target: {name: a}, data: [{secretKey: b}], dataFrom: []}} | Secret a []
          kustomization.yaml | secretGenerator: [{name: a, files: [ops/b], literals: [c=d, e]}] | Secret a [b, c]
          kustomization.yaml | configMapGenerator: [{name: a, files: [b], envs: [c]}] | ConfigMap a []
          up.sh              | kubectl create secret generic a | Secret a []
          .gitlab-ci.yml     | - kubectl create configmap a    | ConfigMap a []
          up.sh              | echo kubectl create configmap a | ''
          notes.yml          | - kubectl create configmap a    | ''
          """)
  void secretsAndConfigMapsHaveTheKeysThatTheirSourceShows(
      String file, String text, String expected) {
    Deployment deployment = Sample.of(file, text).deployment();

    assertThat(
            list(
                DataObject.in(deployment.repository(), deployment.commands()),
                each -> each.kind() + " " + each.name() + " " + each.keys()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up.sh              | cp a.yml /etc                   | true  | false | false
          up.sh              | sed -i s/b/c/ a.yml             | true  | true  | false
          up.sh              | envsubst < b.yml                | false | false | false
          up.sh              | envsubst < $each                | false | false | true
          up.sh              | promtool check rules a.yml      | false | false | false
          tests/up.sh        | cp a.yml /etc                   | false | false | false
          b.yml              | rule_files: [a.yml]             | false | false | false
          b.yml              | {kind: Service, note: a.yml}    | false | false | false
          kustomization.yaml | resources: [a.yml]              | false | false | false
          compose.yaml       | services: {b: {command: a.yml}} | false | false | false
          """)
  void onlyACommandThatHasAnEffectRefersToAFile(
      String file, String line, boolean refers, boolean edits, boolean mayEditAny) {
    References scripts = Sample.of(file, "\n" + line).wiring().scripts();

    assertThat(list(scripts.to("a.yml"), Fact::origin)).isEqualTo(refers ? file + ":2" : "");
    assertThat(scripts.editorOf("a.yml").isPresent()).isEqualTo(edits);
    assertThat(scripts.substitutionInAnyFile().isPresent()).isEqualTo(mayEditAny);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /a/*.yml   | /a/b.yml   | true
          /a/*.yml   | /a/b/c.yml | false
          /a/?.yml   | /a/b.yml   | true
          /a/[b-d].* | /a/c.yml   | true
          /a/[b-d].* | /a/e.yml   | false
          /a/[b      | /a/[b      | false
          """)
  void aPatternMatchesAsInGo(String pattern, String path, boolean matches) {
    assertThat(FileNames.glob(pattern).test(path)).isEqualTo(matches);
  }

  @Test
  void filesAreNearWithinOneTopLevelDirectory() {
    Repository repository = Sample.of("shop/rules/a.yml", RULES).repository();

    assertThat(Stream.of("p.yml", "shop/server/p.yml", "other/p.yml"))
        .map(each -> repository.isNear("shop/rules/a.yml", each))
        .containsExactly(true, true, false);
  }

  @Test
  void aPathMayStartAboveTheSearchedDirectory() {
    RepositoryPaths paths =
        new RepositoryPaths(
            Sample.of("ops/live/a.yml", "")
                .with("ops/live/b.yml", "")
                .with("ops/b.yml", "")
                .repository());

    assertThat(paths.fromRoot("sync.yaml", "clusters/ops/live")).contains("ops/live");
    assertThat(paths.fromRoot("sync.yaml", "clusters/ops")).isEmpty();
    assertThat(paths.fromScript("up.sh", "a.yml")).contains("ops/live/a.yml");
    assertThat(paths.fromScript("up.sh", "b.yml")).isEmpty();
    assertThat(paths.fromScript("ops/live/up.sh", "b.yml")).contains("ops/live/b.yml");
  }

  @Test
  void aServiceSelectsThePodsWithAllItsLabelsInItsNamespace() {
    String pod = "---\n{kind: Pod, metadata: {name: %s, namespace: %s, labels: {%s}}}\n";
    ClusterObjects cluster =
        Sample.of(
                "a.yaml",
                "{kind: Service, metadata: {namespace: shop}, spec: {selector: {a: b, c: d}}}\n"
                    + pod.formatted("both", "shop", "a: b, c: d")
                    + pod.formatted("first", "shop", "a: b")
                    + pod.formatted("second", "shop", "c: d")
                    + pod.formatted("distant", "far", "a: b, c: d"))
            .with("b.yaml", "{kind: Namespace, metadata: {name: empty}}")
            .with("kustomization.yaml", "{resources: [], namespace: overlay}")
            .wiring()
            .cluster();

    assertThat(list(cluster.workloadsOf(cluster.services().get(0)), Manifest::name))
        .isEqualTo("both");
    assertThat(cluster.namespaces()).containsExactly("empty", "far", "overlay", "shop");
  }

  @Test
  void monitoringNeedsMoreMemoryThanManifestsAndThoseMoreThanScripts() {
    String items = "a: b\n".repeat(1000);

    assertThat(MemoryNeed.bytesFor(TeamFiles.of("a.sh", "rule_files:\n" + items)))
        .isBetween(4_210_000L, 4_220_000L);
    assertThat(MemoryNeed.bytesFor(TeamFiles.of("a.yml", "kind: Service\n" + items)))
        .isBetween(5_240_000L, 5_250_000L);
    assertThat(MemoryNeed.bytesFor(TeamFiles.of("a.yml", "rule_files:\n" + items)))
        .isBetween(7_740_000L, 7_750_000L);
  }

  @Test
  void aMountFollowsSymbolicLinks(@TempDir Path root) throws IOException {
    Sample.of("shared/a.yml", RULES)
        .with("compose.yaml", "services: {a: {volumes: [./linked:/etc, ./linked/a.yml:/b.yml]}}")
        .writeTo(root);
    Files.createSymbolicLink(root.resolve("linked"), Path.of("shared"));

    Wiring wiring = Wiring.read(RepositoryFile.at(root));

    assertThat(wiring.containers().get(0).pathsOf(wiring.units().get(0).file().id()))
        .containsExactly("/etc/a.yml", "/b.yml");
    assertThat(Wiring.read(RepositoryFile.at(root.resolve("shared/a.yml"))).units()).hasSize(1);
  }
}
