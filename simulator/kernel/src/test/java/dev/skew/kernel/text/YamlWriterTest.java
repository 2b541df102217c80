package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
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

  @Test
  void mergesBlocksAndReportsConflicts() {
    YamlBlock first =
        new YamlBlock().put("a", new YamlBlock().put("x", 1).remark("kept").put("y", 2));
    first.put("list", new YamlBlock().item(new YamlFlow().list("in", List.of("east", "a,b"))));
    YamlBlock second =
        new YamlBlock()
            .put("a", new YamlBlock().put("x", 5).put("y", 2).comment("new").put("z", 3));
    second.put("list", new YamlBlock().item(new YamlFlow().put("n", 1))).put("no", new YamlBlock());
    List<String> conflicts = new ArrayList<>();

    YamlBlock merged = first.merged(second, "top", conflicts::add);

    assertThat(conflicts).containsExactly("top.a.x");
    assertThat(new YamlWriter().put("top", merged).toString())
        .isEqualTo(
            """
            top:
              a:
                x: 1 # kept
                'y': 2
                # new
                z: 3
              list:
                - { in: [east, 'a,b'] }
                - { 'n': 1 }
            """);
  }

  @Test
  void aBlockHasDistinctKeysOrItems() {
    YamlBlock block = new YamlBlock().put("a", 1);

    assertThatIllegalStateException().isThrownBy(() -> block.put("a", 2));
    assertThatIllegalStateException().isThrownBy(() -> block.item(new YamlFlow().put("b", 2)));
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
