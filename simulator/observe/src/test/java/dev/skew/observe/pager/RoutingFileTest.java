package dev.skew.observe.pager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.oracle.PublicRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoutingFileTest {

  private static final String CONFIG =
      """
      global: {slack_api_url: 'https://chat.example/hunter2'} # hunter2
      route:
        receiver: chat
      receivers:
      - {name: chat, slack_configs: [{http_config: {bearer_token: hunter2}}]}
      inhibit_rules: [{source_match: {a: b}, target_matchers: ['"k.8"=~"\\\\d"'], equal: [k.8]}]
      """;
  private static final String SECRET =
      "kind: Secret\nstringData:\n  alertmanager.yaml: |\n" + CONFIG.indent(4);

  static List<String> forms() throws IOException {
    ByteArrayOutputStream zipped = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(zipped)) {
      out.write(CONFIG.getBytes(UTF_8));
    }
    Base64.Encoder base64 = Base64.getEncoder();
    return List.of(
        "---\n" + CONFIG + "---\n",
        SECRET,
        SECRET.replace("\n", "\r\n"),
        SECRET.replace("alertmanager.yaml", "config"),
        SECRET + "data: {alertmanager.yaml: overridden}",
        SECRET.replace("Secret", "ConfigMap").replace("stringData", "data"),
        "kind: Secret\ndata:\n  alertmanager.yml: " + base64.encodeToString(CONFIG.getBytes(UTF_8)),
        "kind: Secret\ndata:\n  alertmanager.yaml.gz: "
            + base64.encodeToString(zipped.toByteArray()),
        "kind: Secret\ndata: {password: hunter2}\n---\n" + SECRET + "---\nkind: Service",
        "kind: ConfigMap\ndata: {collector.yaml: 'receivers: {otlp: {}}'}\n---\n" + SECRET,
        "kind: List\nitems:\n-\n" + SECRET.indent(2),
        "alertmanager:\n  config:\n" + CONFIG.indent(4),
        "alertmanager_config: |\n" + CONFIG.indent(2));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void everyFormGivesTheSameRoutingAndIsStoredWithoutCredentials(String text) throws Exception {
    String stored = Routing.withoutCredentials("am.yml", text);

    assertThat(Routing.isConfiguration(text)).isTrue();
    assertThat(stored).doesNotContain("hunter2");
    assertThat(Routing.read("am.yml", stored)).isEqualTo(Routing.read("am.yml", CONFIG));
  }

  @Test
  void aGroupIntervalIsAtLeastOneSecond() throws Exception {
    Routing routing =
        Routing.read("am.yml", CONFIG.replace("route:", "route:\n  group_interval: 1ms"));

    assertThat(routing.root().grouping().intervalMillis()).isEqualTo(1_000);
    assertThat(routing.notes()).hasSize(1);
  }

  @Test
  void problemsInASecretHaveThePositionInTheManifest() {
    assertThatThrownBy(
            () -> Routing.read("am.yml", SECRET.replace("receiver: chat", "receiver: cat")))
        .hasMessageStartingWith(
            "am.yml:6:17: stringData.alertmanager.yaml.route.receiver: unknown receiver cat");
  }

  @Test
  void twoConfigurationsAreAmbiguous() {
    assertThatThrownBy(() -> Routing.read("am.yml", SECRET + "---\n" + SECRET))
        .hasMessageContaining("more than one Alertmanager configuration");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hunter2",
        "global: hunter2",
        "global: {a: *hunter2 }",
        "global: {a: !hunter2!x y}",
        "global: {a: \"\\Uhunter2x\"}",
        "receivers: [hunter2]",
        "receivers: [{webhook_configs: hunter2}]",
        "receivers: [{webhook_configs: [hunter2]}]",
        "receivers: [{url:https://a.example/hunter2}]",
        "receivers: [{name: a, hunter2}]",
        "receivers: [{slack_configs: [{send_resolved: hunter2}]}]",
        "route: {routes: [hunter2]}",
        "{kind: Secret, data: {alertmanager.yaml: hunter2!}}",
        "{kind: Secret, stringData: {alertmanager.yaml: hunter2}}"
      })
  void errorsDoNotQuoteCredentials(String text) {
    assertThatThrownBy(() -> Routing.read("am.yml", text))
        .isInstanceOf(BadFileException.class)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aMissingCredentialIsANote() throws Exception {
    assertThat(Routing.read("am.yml", CONFIG.replace("slack_configs", "opsgenie_configs")).notes())
        .extracting(Problem::message)
        .containsExactly("Alertmanager requires api_key; assuming it is added at deployment");
  }

  @Test
  void theUtf8SyntaxAppliesWhereTheClassicOneFails() {
    assertThat(MatcherParser.parse("{ \"a b\" = \"\\t\", service.name=日本, }"))
        .containsExactly(LabelMatcher.equal("a b", "\t"), LabelMatcher.equal("service.name", "日本"));
    assertThat(MatcherParser.parse("a=\"\\t\"")).containsExactly(LabelMatcher.equal("a", "\\t"));
    assertThatThrownBy(() -> MatcherParser.parse("a.b=~\"\\d\""))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alertmanager.yml",
        "conf.good.yml",
        "kube-prometheus-secret.yaml",
        "route_labels.yml",
        "simple.yml"
      })
  void readsPublicConfigurations(String name) throws Exception {
    Path file = PublicRules.path("alertmanager/" + name);
    assumeTrue(Files.exists(file), "no public configurations; set SKEW_MONITORING_FILES");
    String text = Files.readString(file);

    assertThat(Routing.read(name, Routing.withoutCredentials(name, text)).root())
        .isEqualTo(Routing.read(name, text).root());
  }
}
