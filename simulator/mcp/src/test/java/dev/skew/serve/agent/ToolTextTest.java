package dev.skew.serve.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ToolTextTest {

  @Test
  void thePagesOfALongTextHaveEachLineOnce() {
    String text =
        IntStream.range(0, 5_000).mapToObj("n %d\n"::formatted).collect(Collectors.joining());
    String first = ToolText.page(text, 1);
    String hint = "[page 1 of 2; repeat the call with page=2]\n";

    assertThat(ToolText.limited(first, "")).isEqualTo(first).endsWith(hint);
    assertThat(first.replace(hint, "") + ToolText.page(text, 2)).isEqualTo(text);
    assertThatThrownBy(() -> ToolText.page(text, 3)).hasMessageContaining("the last page is 2");
  }
}
