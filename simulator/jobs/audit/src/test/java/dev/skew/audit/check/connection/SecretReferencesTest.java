package dev.skew.audit.check.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Clusters;
import dev.skew.audit.Team;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretReferencesTest {
  private static final String SECRET =
      "kind: Secret\nmetadata: { name: tokens }\nstringData: { pager: a }";
  private static final Team TEAM = Clusters.WITH_OPERATOR.adding("tokens.yaml", SECRET);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secrets: [tokens]           | pager | ''
          secrets: [tokens]           | chat  | warning: the Secret tokens has no key chat
          secrets: [other]            | pager | warning: Alertmanager does not mount the Secret tokens
          volumeMounts: [{ name: a }] | pager | ''
          """)
  void aReceiverReadsOnlyTheSecretsThatAreMounted(String setting, String key, String message) {
    Team team =
        TEAM.adding("servers.yaml", "  " + setting)
            .replacing(
                "routing_key: hunter2",
                "routing_key_file: /etc/alertmanager/secrets/tokens/" + key);

    assertThat(team.outcome().messagesOf("broken-reference")).isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: tokens, key: pager                   | ''
          name: tokens, key: chat                    | warning: the Secret tokens has no key chat
          name: tokens, key: chat, optional: true    | ''
          name: tokens, key: "Bearer hunter2"        | warning: the Secret tokens has no key of that name
          name: shop-tokens, key: pager              | warning: nothing in these files creates the Secret shop-tokens
          name: shop-tokens, key: chat               | ''
          name: shop-routing, key: alertmanager.yaml | ''
          """)
  void aMonitorNeedsItsCredential(String selector, String message) {
    assertThat(
            TEAM.replacing("port: http", "port: http, bearerTokenSecret: { " + selector + " }")
                .outcome()
                .messagesOf("broken-reference"))
        .isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secrets: [shop-tokens]    | warning broken-reference
          configMaps: [shop-tokens] | ''
          """)
  void aServerNeedsTheObjectsThatItLists(String setting, String findings) {
    assertThat(TEAM.replacing("ruleSelector: {}", "ruleSelector: {}\n  " + setting).findings())
        .isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secret: { secretName: tokens }                | pager | ''
          secret: { secretName: tokens }                | chat  | warning: the Secret tokens has no key chat
          secret: { secretName: token, optional: true } | pager | ''
          secret: { secretName: tokens, items: [{ key: mail, path: a }] } | a     | warning: the Secret tokens has no key mail
          configMap: { name: setting }                  | a     | warning: nothing in these files creates the ConfigMap setting
          """)
  void aPodNeedsTheSourcesOfItsVolumes(String source, String subPath, String message) {
    Team team =
        Clusters.scrapingAt("checkout.store:80")
            .adding("tokens.yaml", SECRET)
            .replacing("volumes: [", "volumes: [{ name: more, " + source + " }, ")
            .replacing(
                "volumeMounts: [",
                "volumeMounts: [{ name: more, mountPath: /more, subPath: " + subPath + " }, ");

    assertThat(team.outcome().messagesOf("broken-reference")).isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redis_exporter | checkout.store:80 | warning broken-reference
          redis_exporter | prometheus.ops:80 | ''
          shop           | checkout.store:80 | ''
          """)
  void anExporterThatCannotStartHarmsTheAlertsOnIt(String image, String target, String defects) {
    Team team =
        Clusters.scrapingAt(target)
            .adding("tokens.yaml", SECRET)
            .replacing(
                "image: shop",
                "image: "
                    + image
                    + ", env: [{ name: A, valueFrom: { secretKeyRef: { name: tokens, key: cache } } }]");

    assertThat(team.outcome().defects()).isEqualTo(defects);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          template: { data: { chat: a } }                     | dataFrom: [{}]               | ''
          template: { data: { pager: a } }                    | dataFrom: [{}]               | warning broken-reference
          template: { data: { pager: a } }                    | data: [{ secretKey: chat }]  | warning broken-reference
          template: { data: { pager: a }, mergePolicy: Merge } | data: [{ secretKey: chat }] | ''
          template: { data: { pager: a }, mergePolicy: Merge } | dataFrom: [{}]              | ''
          template: { data: { pager: a }, templateFrom: [{}] } | dataFrom: [{}]              | ''
          template: { type: Opaque }                          | data: [{ secretKey: pager }] | warning broken-reference
          creationPolicy: Merge                               | data: [{ secretKey: pager }] | ''
          """)
  void anExternalSecretHasTheKeysOfItsTemplate(String target, String source, String findings) {
    String secret =
        "apiVersion: external-secrets.io/v1\nkind: ExternalSecret\nmetadata: { name: tokens }\nspec: { target: { %s }, %s }"
            .formatted(target, source);
    Team team =
        Clusters.WITH_OPERATOR
            .adding("tokens.yaml", secret)
            .replacing("port: http", "port: http, bearerTokenSecret: { name: tokens, key: chat }");

    assertThat(team.findings()).isEqualTo(findings);
  }
}
