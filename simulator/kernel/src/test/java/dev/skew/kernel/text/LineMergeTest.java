package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineMergeTest {

  /** Each letter is a line of a text whose base is abcd. */
  @ParameterizedTest
  @CsvSource({
    "abcd,  aXcd,  aXcd,   ''",
    "aEcd,  abXd,  aEXd,   ''",
    "aEcd,  aXYd,  aEYd,   X",
    "aEcd,  aEcd,  aEcd,   ''",
    "abEcd, abXcd, abEXcd, ''",
    "acd,   abcdX, acdX,   ''",
    "ad,    abXcd, ad,     X",
    "aEcd,  ad,    aEcd,   ''"
  })
  void bothVersionsCountAndTheEditedOneWins(
      String edited, String other, String merged, String dropped) {
    LineMerge merge = LineMerge.of(lines("abcd"), lines(edited), lines(other));

    assertThat(merge.text()).isEqualTo(lines(merged));
    assertThat(String.join("", merge.dropped())).isEqualTo(dropped);
  }

  private static String lines(String letters) {
    return letters.replaceAll("\\w", "$0\n");
  }
}
