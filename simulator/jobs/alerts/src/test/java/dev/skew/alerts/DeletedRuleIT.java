package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.job.MemoryCache;
import dev.skew.runs.job.TestCaller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeletedRuleIT {
  private static final String REQUIRED =
      "coverage>=50%,coverage>=100%,silent-harm<=50%,page-recall>=1";
  private static final String FORBIDDEN_FAULT = "app-all-403-web";
  private static final String LOSS = "app-backends-down-web";
  private static final String ERRORS = SmallSite.ERRORS.formatted(0.1, "1m");
  private static final String DOWN = "alert: Down, expr: up == 0, labels: {severity: critical}";

  /** It calls for faults that are not standard. */
  private static final String FORBIDDEN =
      "alert: Forbidden, expr: 'rate(http_requests_total{code=\"403\"}[2m]) > 0', labels: {severity: %s}";

  private final SmallSite site;
  private final MemoryCache cache = new MemoryCache();

  DeletedRuleIT(@TempDir Path directory) throws IOException {
    site = new SmallSite(directory);
  }

  static List<List<String>> ruleSets() {
    return List.of(
        List.of(ERRORS, DOWN, FORBIDDEN.formatted("warning")),
        List.of(DOWN, FORBIDDEN.formatted("critical")));
  }

  @ParameterizedTest
  @MethodSource("ruleSets")
  void deletingAnyRuleImprovesNothing(List<String> rules) throws IOException {
    JsonNode whole = mapOf(rules);

    for (String deleted : rules) {
      JsonNode fewer = mapOf(rules.stream().filter(each -> !each.equals(deleted)).toList());

      assertThat(faults(fewer, "gap")).as(deleted).containsAll(faults(whole, "gap"));
      assertThat(faults(whole, "pages")).as(deleted).containsAll(faults(fewer, "pages"));
      assertThat(harmful(fewer)).as(deleted).containsExactlyInAnyOrderElementsOf(harmful(whole));
      assertThat(unmet(fewer)).as(deleted).containsAll(unmet(whole));
    }
  }

  @Test
  void aFaultThatOnlyTestsARuleCountsOnceItIsNamed() throws IOException {
    JsonNode report = mapOf(List.of(DOWN, FORBIDDEN.formatted("warning")));

    assertThat(faults(report, "uncounted")).contains(FORBIDDEN_FAULT);
    assertThat(report.at("/map/summary").toString()).contains("Uncounted faults do damage");
    assertThat(faults(json(site.map(FORBIDDEN_FAULT)), "gap")).containsExactly(FORBIDDEN_FAULT);
  }

  @Test
  void deletingTheLastUrgentRulePassesNoRequirement() throws IOException {
    site.rules(DOWN.replace("critical", "major"));
    JsonNode report = json(site.map(LOSS).require("coverage>=100%,page-recall>=1"));

    assertThat(faults(report, "conditional")).containsExactly(LOSS);
    assertThat(unmet(report)).contains("coverage>=100%", "page-recall>=1 for " + LOSS);
  }

  private JsonNode mapOf(List<String> rules) throws IOException {
    site.rules(rules.toArray(String[]::new));
    return json(site.map().require(REQUIRED));
  }

  private JsonNode json(TuneCase request) throws IOException {
    return JsonText.tree(
        request.job().run(new TestCaller().context(), cache, TuneListener.NONE)::writeTo);
  }

  private static List<String> faults(JsonNode report, String outcome) {
    List<String> names = new ArrayList<>();
    for (JsonNode each : report.at("/map/faults")) {
      if (each.get("outcome").asText().equals(outcome)) {
        names.add(each.get("name").asText());
      }
    }
    return names;
  }

  private static List<String> harmful(JsonNode report) {
    return Stream.of("gap", "conditional", "pages")
        .flatMap(outcome -> faults(report, outcome).stream())
        .toList();
  }

  private static List<String> unmet(JsonNode report) {
    List<String> subjects = new ArrayList<>();
    for (JsonNode each : report.get("required")) {
      if (!each.get("status").asText().equals("met")) {
        subjects.add(each.get("what").asText());
      }
    }
    return subjects;
  }
}
