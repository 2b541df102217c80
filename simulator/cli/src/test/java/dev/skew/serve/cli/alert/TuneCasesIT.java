package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules with a known right verdict or recommendation. */
@Order(3)
class TuneCasesIT {
  private static final String QUICK = " --seeds 1..2 --routine off";

  private final TuneFixture skew;

  TuneCasesIT(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  @Test
  @Tag("soak")
  void eachNamespaceHasItsOwnResultsAndAdditions() throws IOException {
    skew.rules(
        "rules/prod.yml",
        "alert: Down, for: 2m, labels: {severity: critical}, expr: 'kube_deployment_status_replicas_available{namespace=\"shop-prod\"} == 0'");
    skew.rules(
        "rules/staging.yml",
        "alert: Jobs, labels: {severity: shop-chat, team: shop}, annotations: {message: failed}, expr: 'kube_job_status_failed{job=\"ksm\", namespace=\"shop-staging\"} > 0'");

    JsonNode report =
        skew.json(
            "tune rules/ --faults deployment-down,job-failing --require page-recall>=1 --write out/"
                + QUICK);

    assertThat(report.get("required").findParents("what"))
        .filteredOn(each -> each.get("met").asBoolean())
        .extracting(each -> each.get("what").asText())
        .containsExactly("page-recall>=1 for deployment-down in shop-prod");
    String added = skew.read("out/staging.yml").substring(skew.read("rules/staging.yml").length());
    assertThat(added)
        .contains(
            "{job=\"ksm\", namespace=\"shop-staging\"",
            "severity: shop-chat",
            "team: shop",
            "message:")
        .doesNotContain("shop-prod", "remedy");
    assertThat(added.lines().map(String::strip).filter(line -> !line.startsWith("#")))
        .allMatch(report.get("changes").asText()::contains);
  }
}
