package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class YamlTextTest {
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
}
