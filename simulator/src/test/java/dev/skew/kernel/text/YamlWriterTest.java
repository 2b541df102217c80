package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class YamlWriterTest {

  @Test
  void indentsBlocksItemsAndComments() {
    YamlWriter yaml = new YamlWriter().put("duration", "1m30s").begin("expect").emptyList().end();
    yaml.blankLine().begin("workloads").comment("Reads");
    yaml.beginItem().put("name", "a").put("open", new YamlFlow().put("rate", "0.5/s")).end();
    yaml.beginItem().source("name: b\nstart: 5s\n").end();
    yaml.item(new YamlFlow().quoted("name", "c").put("count", 2)).remark("the last").end();

    assertThat(yaml.toString())
        .isEqualTo(
            """
            duration: 1m30s
            expect: []

            workloads:
              # Reads
              - name: a
                open: { rate: 0.5/s }
              - name: b
                start: 5s
              - { name: "c", count: 2 } # the last
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "true",
        "null",
        "12",
        "1.5",
        "5s",
        "3.4.23",
        "a: b",
        "a #b",
        "a,b",
        "a?b",
        "role:x",
        "a}",
        "[a]",
        "*a",
        "- a",
        "it's \"a\" \\",
        "a\nb: c",
        "a\u2028b",
        " a "
      })
  void textStaysText(String text) {
    YamlWriter yaml = new YamlWriter().comment(text).put("block", text).remark(text);
    yaml.quoted("quoted", text).begin("list").item(new YamlFlow().put("flow", text)).end();

    assertThat(new Load(LoadSettings.builder().build()).loadFromString(yaml.toString()))
        .isEqualTo(Map.of("block", text, "quoted", text, "list", List.of(Map.of("flow", text))));
  }
}
