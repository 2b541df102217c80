package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvisibleCharacterTest {
  private static final YamlTree.Kind KIND = new YamlTree.Kind("a file", "a key");
  private final Problems problems = new Problems("f");

  @Test
  void aPastedNoBreakSpaceIsReportedWhereItIs() {
    YamlValue.readAll("groups:\n\u00A0 - name: own\n    rules: []\n", KIND, problems);

    assertThat(problem())
        .isEqualTo(
            "f:2:1: invalid YAML; column 1 has the invisible character U+00A0 (no-break space), so type a space in its place");
  }

  @ParameterizedTest
  @ValueSource(ints = {0xA0, 0xAD, 0x2003, 0x200B, 0x200E, 0x202F, 0x2060, 0x3000, 0xFEFF, 0x1B})
  void soAreOtherSpacesAndFormatAndControlCharacters(int codePoint) {
    YamlTree.read("a: 1\r\nb:%c 2\r\nc: 3\r\n".formatted(codePoint), KIND, problems);

    assertThat(problem())
        .startsWith("f:2:3: ")
        .contains("invisible character U+%04X".formatted(codePoint));
  }

  @Test
  void anotherSyntaxErrorIsNotBlamedOnOne() {
    YamlTree.read("a: \"\u00A0\"\nb: c: d\n", KIND, problems);

    assertThat(problem()).isEqualTo("f:2:5: invalid YAML: mapping values are not allowed here");
  }

  @Test
  void validTextKeepsThemAndARejectedValuePointsThemOut() {
    YamlValue root = YamlValue.readAll("for: 5m\u200B\n", KIND, problems).get(0);
    assertThat(root.textAt("for")).isEqualTo("5m\u200B");

    problems.add(1, 6, "for", "expected a duration");

    assertThat(problem())
        .endsWith("column 8 has the invisible character U+200B (zero width space), so delete it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFFa: b", "a: b # 5\u00A0s", "a: \uD83D\uDC69\u200D\uD83D\uDE92"})
  void aByteOrderMarkACommentAndAnEmojiGetNoHint(String text) {
    YamlTree.read(text, KIND, problems);

    problems.add(1, 4, "a", "expected a number");

    assertThat(problem()).endsWith("expected a number");
  }

  @Test
  void anEmbeddedDocumentHasThePositionInItsFile() {
    YamlValue root =
        YamlValue.readAll("data: |\n  a: 1\n  b:\u00A02\n  c: 3\n", KIND, problems).get(0);

    assertThat(Objects.requireNonNull(root.at("data")).embedded(KIND)).isEmpty();

    assertThat(problem()).startsWith("f:3:5: ").contains("column 5").containsOnlyOnce("U+00A0");
  }

  private String problem() {
    assertThat(problems.inOrder()).hasSize(1);
    return problems.inOrder().get(0).toString();
  }
}
