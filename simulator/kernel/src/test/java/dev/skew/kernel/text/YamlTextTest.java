package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class YamlTextTest {
  @Test
  void aBlankValueIsWrittenAsNull() {
    YamlValue read =
        YamlValue.read(
            "a:\n  -\n  - x\n  - ''\nb:\n", new YamlTree.Kind("a file", "keys"), new Problems(""));

    assertThat(YamlText.flow(Objects.requireNonNull(read)))
        .isEqualTo("{ a: [null, x, \"\"], b: null }");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "up == 0",
        "{a=\"b\"} > 1",
        "a #b",
        "it's: #1, {a}",
        "a\nb: \"c\\n\"",
        "a\rb: c",
        "\033[1m\t\205é"
      })
  void textSurvivesParsing(String text) {
    String yaml =
        YamlText.comment(text)
            + "key: "
            + YamlText.quoted(text)
            + "\nblock: "
            + YamlText.blockValue(text);

    assertThat(new Load(LoadSettings.builder().build()).loadFromString(yaml))
        .isEqualTo(Map.of("key", text, "block", text));
  }

  @Test
  void aCompactDocumentBreaksOnlyWhatDoesNotFitOnALine() {
    String wide = "w".repeat(100);
    Map<String, Object> data =
        new TreeMap<>(
            Map.of(
                "a",
                List.of("5%", "x, y", "true", 2L),
                "b",
                List.of(new TreeMap<>(Map.of("c", wide, "d", Map.of())))));

    String yaml = YamlText.compact(data);

    assertThat(yaml).isEqualTo("a: [5%, 'x, y', 'true', 2]\nb:\n  - c: " + wide + "\n    d: {}\n");
    assertThat(YamlData.parse(yaml)).isEqualTo(data);
  }
}
