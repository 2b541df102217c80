package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class YamlEditTest {

  static Stream<String> spellings() {
    return Stream.of(
        "a: x",
        "\uFEFFa: x\n",
        "# 🛒\r\na: x # why\r\n",
        "---\n  a: 'x'\n...\n",
        "a: &anchor x\n",
        "a: |-\n  x\n",
        "<<: { a: x }\n",
        "{ a: x }",
        "{\n\t\"a\": \"x\"\n}\n");
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void editsEverySpellingOfAMap(String text) {
    YamlValue map = read(text);
    YamlValue value = Objects.requireNonNull(map.at("a"));

    assertThat(YamlData.parse(YamlEdit.set(value, "z"))).isEqualTo(Map.of("a", "z"));
    assertThat(List.of(YamlEdit.addAfter(value, "b", "z"), map.withEntry("b: z")))
        .map(YamlData::parse)
        .containsOnly(Map.of("a", "x", "b", "z"));
  }

  @Test
  void aFirstEntryFollowsTheLayoutOfTheMap() {
    assertThat(read("  a: x # why\r\n").withEntry("b: 1")).isEqualTo("  b: 1\r\n  a: x # why\r\n");
    assertThat(read("{}").withEntry("b: 1")).isEqualTo("{b: 1}");
  }

  @Test
  void sectionsExcludeDocumentMarkersAndTheCommonIndentation() {
    assertThat(YamlEdit.sections(read("---\n  a:\n    b: 1\n  c: 2\n...\n")))
        .containsExactly(Map.entry("a", "a:\n  b: 1\n"), Map.entry("c", "c: 2\n"));
  }

  private static YamlValue read(String text) {
    return Objects.requireNonNull(
        YamlValue.read(text, new YamlTree.Kind("a map", "a key"), new Problems("")));
  }
}
