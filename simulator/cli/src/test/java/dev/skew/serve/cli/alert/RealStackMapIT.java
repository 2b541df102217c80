package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.skew.alerts.MapReports;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Maps against what real applications did: see the results in wiring/node-stack and
 * wiring/php-stack.
 */
@Tag("soak")
class RealStackMapIT {
  private static final Path LAB = Checkout.testResource("wiring").resolve("node-stack");
  private static final String LEAK = "app-pool-leak-api";
  private static final String FROZEN = "app-database-frozen-postgres";

  /** The recordings that are not named after their fault. */
  private static final Map<String, String> FAULTS =
      Map.of(
          "dns-down",
          "app-traffic-stopped-pricing",
          "event-loop-blocked",
          "app-event-loop-blocked-api",
          "redis-frozen",
          "app-server-frozen-redis");

  /** These recordings stopped the worker or made its jobs fail, which no request noticed. */
  private static final List<String> WORKER_FAULTS =
      List.of("app-consumer-down-worker", "app-messages-rejected-worker");

  /** What the code of the application does. */
  private static final Map<String, String> TRUTH =
      Map.of(
          "timeout",
          "none",
          "retries",
          "0",
          "optional",
          "false",
          "ttl",
          "1m",
          "deliveries",
          "1",
          "health",
          "none",
          "abandoned",
          "as-499");

  /** A real run, with only the alerts of the team. */
  private record Recorded(String fault, boolean hurts, boolean pages) {
    String outcome() {
      if (!hurts) {
        return WORKER_FAULTS.contains(fault) ? "stops-work" : "harmless";
      }
      return pages ? "pages" : "gap";
    }
  }

  @Test
  void anUncorrectedDraftCoversNoGapAndIsRightAfterAFewAnswers(@TempDir Path project)
      throws IOException {
    run(
        project,
        "init",
        project.toString(),
        "--from",
        LAB.resolve("team").toString(),
        LAB.resolve("healthy.om").toString());
    List<Recorded> real = recordings(LAB);
    String faults = real.stream().map(Recorded::fault).collect(Collectors.joining(","));

    JsonNode first = map(project, faults);
    run(project, "init", project.toString(), "--set", "nginx.metrics=scraped");
    List<String> asked = first.at("/map/questions").findValuesAsText("setting");
    for (String setting : asked) {
      run(
          project,
          "init",
          project.toString(),
          "--set",
          setting + "=" + TRUTH.get(setting.substring(setting.indexOf('.') + 1)));
    }
    JsonNode answered = map(project, faults);

    assertThat(real)
        .hasSize(14)
        .noneMatch(each -> !each.pages && outcome(first, each.fault).equals("pages"));
    assertThat(asked).hasSizeLessThanOrEqualTo(5);
    assertThat(real)
        .allMatch(
            each ->
                each.pages
                    == (MapReports.failure(answered, each.fault).get("pagedRuns").asInt() > 0))
        .filteredOn(each -> !each.outcome().equals(outcome(answered, each.fault)))
        .hasSizeLessThanOrEqualTo(real.size() / 10);
  }

  @Test
  void onAnUnknownRuntimeEachResultIsRightOrConditional() throws IOException {
    Path php = LAB.resolveSibling("php-stack");
    List<Recorded> real = recordings(php);

    JsonNode report =
        map(
            php.resolve("draft"),
            real.stream().map(Recorded::fault).collect(Collectors.joining(",")));

    assertThat(real)
        .hasSize(10)
        .filteredOn(each -> !outcome(report, each.fault).equals("conditional"))
        .hasSizeGreaterThanOrEqualTo(5)
        .allMatch(each -> each.outcome().equals(outcome(report, each.fault)));
  }

  @Test
  void aTimeoutIsAskedForAlthoughItEndsNoAttempt(@TempDir Path project) {
    run(
        project,
        "init",
        project.toString(),
        "--from",
        LAB.resolve("team").toString(),
        LAB.resolve("healthy.om").toString());

    assertThat(
            map(project, "app-wrong-address-api-redis")
                .at("/map/questions")
                .findValuesAsText("setting"))
        .contains("api:redis.timeout");
  }

  @Test
  void aDraftOfVersionOneSaysWhatItsResultsDependOn() {
    String rejected = "app-messages-rejected-worker";
    JsonNode report =
        map(
            LAB.resolve("draft"),
            String.join(
                ",", LEAK, FROZEN, rejected, "postgres-all-down", "app-traffic-stopped-postgres"));

    for (String fault : List.of(LEAK, FROZEN)) {
      assertThat(outcome(report, fault)).isEqualTo("conditional");
      assertThat(response(report, fault))
          .contains("pages only if api's calls to postgres time out");
    }
    assertThat(report.at("/map/questions/0/setting").asText()).isEqualTo("api:postgres.timeout");
    assertThat(response(report, rejected))
        .containsAnyOf("only if redis delivers a failed message again", "nothing in");
    assertThat(response(report, "postgres-all-down"))
        .containsPattern("9\\d % fail if the entries of cache expire");
    assertThat(outcome(report, "app-traffic-stopped-postgres")).isEqualTo("harmless");
  }

  @Test
  void theRemedyOfAStallAlsoHoldsIfAbandonedRequestsAreCounted() {
    JsonNode report =
        map(
            LAB,
            LEAK,
            LAB.resolve("team/rules.yml").toString(),
            "--system",
            LAB.resolve("informed.yaml").toString(),
            "--profile",
            LAB.resolve("draft/profile.yml").toString(),
            "--routing",
            LAB.resolve("team/alertmanager.yml").toString());

    assertThat(outcome(report, LEAK)).isEqualTo("gap");
    assertThat(MapReports.failure(report, LEAK).get("alternatives"))
        .filteredOn(each -> each.at("/set/0").asText().equals("api.abandoned=as-499"))
        .singleElement()
        .satisfies(
            each ->
                assertThat(each.get("advice").asText()).startsWith("HighLatency already fires"));
  }

  private static List<Recorded> recordings(Path lab) throws IOException {
    String rules = Files.readString(lab.resolve("team/rules.yml"));
    List<Recorded> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(lab.resolve("results"))) {
      for (Path file : files.sorted().toList()) {
        JsonNode result = JsonText.parse(Files.readString(file));
        String name = result.get("fault").asText();
        // That recording stopped the users themselves, so none of their requests failed.
        boolean hurts =
            name.equals("app-traffic-stopped-nginx")
                || result.get("failedPercent").asDouble() + result.get("slowPercent").asDouble()
                    >= 1;
        boolean pages =
            result
                .at("/notified/pager")
                .propertyStream()
                .anyMatch(each -> rules.contains("alert: " + each.getKey()));
        all.add(new Recorded(FAULTS.getOrDefault(name, name), hurts, pages));
      }
    }
    return all;
  }

  /** The recordings show only requests and work, and so cannot tell unnoticed from harmless. */
  private static String outcome(JsonNode report, String fault) {
    return report
        .at("/map/faults")
        .valueStream()
        .filter(each -> each.get("name").asText().equals(fault))
        .findFirst()
        .orElseThrow()
        .get("outcome")
        .asText()
        .replace("unnoticed", "harmless");
  }

  private static String response(JsonNode report, String fault) {
    return MapReports.failure(report, fault).get("responseText").asText();
  }

  private static JsonNode map(Path directory, String faults, String... inputs) {
    Stream<String> options =
        Stream.of("tune", "--faults", faults, "--routine", "off", "--format", "json");
    return JsonText.parse(
        run(directory, Stream.concat(options, Stream.of(inputs)).toArray(String[]::new)));
  }

  @CanIgnoreReturnValue
  private static String run(Path directory, String... arguments) {
    Terminal.Answer answer = Terminal.real().in(directory).type(arguments);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.unwrapped().out();
  }
}
