package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.oracle.RealTools;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a recommendation reaches annotations and the values of a chart, whichever it is. */
class TuneWritingIT {
  private static final String GROUPS =
      """
      groups:
        - name: mirror
          rules:
            - alert: MirrorBehind
              expr: mirror_delay_seconds > 30 # agreed in May
              for: 2m
              labels: { severity: critical }
              annotations:
                summary: "The mirror is over 30s behind" # shown in the pager
                description: >-
                  {{ $labels.job }} has been
                  more than 30 seconds behind.
                runbook: Follow step 30
      """;
  private static final String RESOURCE =
      "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata:\n  name: db\nspec:\n";
  private static final String VALUES = "alerts:\n  lagSeconds: 30 # agreed in May\n  lagFor: 2m\n";
  private static final String TEMPLATE =
      """
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata:
        name: {{ .Release.Name }}-db
      spec:
        groups:
          - name: db
            rules:
              - alert: MirrorBehind
                expr: mirror_delay_seconds > {{ .Values.alerts.lagSeconds }}
                for: {{ .Values.alerts.lagFor }}
                labels:
                  severity: critical
                annotations:
                  summary: Over {{ .Values.alerts.lagSeconds }}s behind
                  title: Over 30s behind
                  description: {{`'{{ $labels.instance }} lags'`}}
      """;
  private static final int DAY_MINUTES = 1440;

  private Path directory;

  @BeforeEach
  void useDirectory(@TempDir Path temporary) {
    directory = temporary;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", RESOURCE, "additionalPrometheusRulesMap:\n db:\n"})
  void annotationsFollowTheThresholdAndTheExportedTestsPass(String head) throws Exception {
    RealTools.require("promtool");
    String rules = head + GROUPS.indent(head.isEmpty() ? 0 : 2);
    Path file = Files.writeString(directory.resolve("rules.yml"), rules);

    JsonNode advice = advice(file, "--write=" + output(), "--export=" + directory.resolve("tests"));

    String limit = limitOf(advice);
    assertThat(output())
        .hasContent(
            rules
                .replaceAll("(>|over|than) 30", "$1 " + limit)
                .replace("for: 2m", "for: " + advice.path("for").asText()));
    assertThat(advice.at("/annotations/summary").asText()).contains("over " + limit + "s");
    assertThat(advice.path("caveats").toString()).contains("the annotation runbook");
    RealTools.promtool("test", "rules", directory.resolve("tests/MirrorBehind.history.tests.yml"));
  }

  @Test
  void theValueOfAChartIsNamedAndWritten() throws Exception {
    RealTools.require("promtool");
    Path chart = chart(TEMPLATE);

    JsonNode advice = advice(chart, "--write=" + chart, "--export=" + directory.resolve("tests"));

    assertThat(advice.at("/values/0/name").asText()).isEqualTo("alerts.lagSeconds");
    assertThat(advice.at("/values/0/line").asInt()).isEqualTo(2);
    assertThat(advice.at("/annotations/summary").asText()).contains(limitOf(advice));
    assertThat(advice.path("caveats").toString()).contains("the annotation title");
    assertThat(chart.resolve("values.yaml"))
        .hasContent(
            VALUES
                .replace("2m", advice.path("for").asText())
                .replace(": 30 ", ": " + limitOf(advice) + " "));
    assertThat(chart.resolve("templates/rules.yaml")).hasContent(TEMPLATE);
    RealTools.promtool("test", "rules", directory.resolve("tests/MirrorBehind.history.tests.yml"));
  }

  @Test
  void aSharedValueIsNamedButNotWritten() throws IOException {
    String other = "- alert: Other\n  expr: other_delay > {{ .Values.alerts.lagSeconds }}";

    String report = tune(chart(TEMPLATE + other.indent(8)), "--write=" + output()).out();

    assertThat(report)
        .contains("set alerts.lagSeconds to", "values.yaml:2", "is also used at", "rules.yaml:19");
    assertThat(output()).hasContent(VALUES);
  }

  @Test
  void aThresholdInATemplateIsLeftToTheUser() throws IOException {
    Path chart = chart(TEMPLATE.replace("{{ .Values.alerts.lagSeconds }}", "30"));

    assertThat(advice(chart, "--write=" + output()).path("notWritten").asText())
        .contains("edit the template");
    assertThat(output()).hasContent(VALUES);
  }

  private Path chart(String template) throws IOException {
    Path chart = directory.resolve("chart");
    Path templates = Files.createDirectories(chart.resolve("templates"));
    Files.writeString(templates.resolve("rules.yaml"), template);
    Files.writeString(chart.resolve("Chart.yaml"), "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    Files.writeString(chart.resolve("values.yaml"), VALUES);
    return chart;
  }

  private JsonNode advice(Path rules, String... options) throws IOException {
    String[] all =
        Stream.concat(Stream.of("--format=json"), Stream.of(options)).toArray(String[]::new);
    Terminal.Answer answer = tune(rules, all);
    assertThat(answer.out()).as(answer.err()).isNotEmpty();
    return new ObjectMapper().readTree(answer.out()).at("/rules/0/advice");
  }

  private static String limitOf(JsonNode advice) {
    assertThat(advice.path("expr").asText()).matches("mirror_delay_seconds > (?!30$)\\d+");
    return advice.path("expr").asText().replaceFirst(".* ", "");
  }

  private Terminal.Answer tune(Path rules, String... options) throws IOException {
    String history =
        IntStream.range(0, 4 * DAY_MINUTES)
            .mapToObj(at -> "mirror_delay_seconds %d %d\n".formatted(delay(at), 60 * at))
            .collect(Collectors.joining("", "", "# EOF\n"));
    Stream<String> arguments =
        Stream.of(
            "tune",
            rules.toString(),
            "--accept-guesses",
            "--history=" + Files.writeString(directory.resolve("history.om"), history),
            "--incident=1970-01-01T14:00..1970-01-01T15:00",
            "--incident=1970-01-04T14:00..1970-01-04T15:00");
    return Terminal.real()
        .type(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
  }

  /** An incident on every third day, and noise that lasts too long for any {@code for}. */
  private static int delay(int minute) {
    int hour = minute / 60;
    if (hour % 72 == 14) {
      return 900;
    }
    return hour % 12 >= 5 && hour % 12 < 8 ? 100 : 2;
  }

  private Path output() {
    return directory.resolve("out.yml");
  }
}
