package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlDataTest {

  @Test
  void ownKeysWinOverMergedOnesAndTheFirstMergeOverLaterOnes() {
    assertThat(YamlData.parse("a: 1\n<<: [{ a: 2, b: 2 }, { b: 3, c: 3 }]"))
        .isEqualTo(Map.of("a", 1L, "b", 2L, "c", 3L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "~", "null", "Null", "NULL"})
  void aNullIsTextInQuotes(String text) {
    assertThat(YamlData.parse("a: %s\nb: '%s'".formatted(text, text)))
        .isEqualTo(Map.of("a", YamlData.Null.VALUE, "b", text));
  }

  @Test
  void aProblemNamesItsPath() {
    assertThatThrownBy(() -> YamlData.parse("a: [{ b: 1, b: 2 }]"))
        .hasMessage("a[0].b: duplicate key; remove one");
    assertThatThrownBy(() -> YamlData.parse("a: { <<: 1 }")).hasMessage("a: must be a map, got 1");
  }
}
