package dev.skew.observe.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.TemplateFacts.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertTemplateTest {

  private static final Path PROMTOOL_OUTPUT =
      Path.of("src/test/resources/templates/promtool-2.42.txt");

  private static final TemplateFacts FACTS =
      new TemplateFacts(
          Labels.of(
              "__name__", "x",
              "instance", "web-1.example.com:9090",
              "job", "api",
              "zone", "b c&d"),
          1_234_567,
          60_000,
          new Server(Labels.of("region", "eu"), "http://prom.example.com/path"));

  @TestFactory
  List<DynamicTest> matchesTheOutputOfPrometheus() throws IOException {
    ObjectMapper json = new ObjectMapper();
    List<DynamicTest> tests = new ArrayList<>();
    List<String> lines =
        Files.readAllLines(PROMTOOL_OUTPUT).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    for (int i = 0; i < lines.size(); i += 2) {
      String template = lines.get(i);
      String expected = json.readValue(lines.get(i + 1).substring(3), String.class);
      tests.add(dynamicTest(template, () -> assertThat(expand(template)).isEqualTo(expected)));
    }

    assertThat(tests).hasSizeGreaterThan(50);
    return tests;
  }

  @Test
  void nowIsTheEvaluationTime() {
    assertThat(expand("{{ now | humanizeTimestamp }}, {{ toDuration 61.5 }}"))
        .isEqualTo("1970-01-01 00:01:00 +0000 UTC, 1m1.5s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{{ $lables.job }}|3|undefined variable \"$lables\"",
        "{{ humanise $value }}|3|function \"humanise\" not defined",
        "at {{ $value|3|unclosed action",
        "{{ if $value }}x|16|unexpected EOF in if",
        "{{ end }}|0|unexpected \"{{\" in input",
        "{{ \"a }}|3|unterminated quoted string",
        "{{ break }}|3|{{break}} outside {{range}}",
        "{{ }}|3|missing value for command",
      })
  void reportsSyntaxErrorsWithTheirOffset(String template, int offset, String reason) {
    assertThatThrownBy(() -> AlertTemplate.parse("A", template))
        .isInstanceOfSatisfying(
            TemplateException.class, e -> assertThat(e.offset()).isEqualTo(offset))
        .hasMessage(reason);
  }

  @Test
  void limitsTheDepthOfARecursiveTemplate() {
    assertThat(expand("{{ define \"t\" }}{{ template \"t\" }}{{ end }}{{ template \"t\" }}"))
        .startsWith("<error expanding template:")
        .endsWith("exceeded maximum template depth (300)>");
  }

  private static String expand(String template) {
    return AlertTemplate.parse("A", template).expand(FACTS, AlertTemplateTest::runQuery);
  }

  private static List<TemplateSample> runQuery(String expression) {
    return switch (expression) {
      case "y" ->
          List.of(
              new TemplateSample(Labels.of("__name__", "y", "k", "2"), 20),
              new TemplateSample(Labels.of("__name__", "y", "k", "1"), 10.5));
      case "nope" -> List.of();
      default -> throw new IllegalArgumentException("1:4: parse error: unexpected end of input");
    };
  }
}
