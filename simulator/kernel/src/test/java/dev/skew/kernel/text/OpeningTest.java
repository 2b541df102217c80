package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpeningTest {

  private final Opening opening = new Opening();

  @Test
  void theResultComesFirstAndTheActionsKeepTheirOrder() {
    opening.fix("Fix A.");
    opening.step("Then:", "skew audit");
    opening.result("1 error.");

    assertThat(opening.lines())
        .containsExactly("1 error.", "", "What to do", "  - Fix A.", "  - Then:", "    skew audit");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 40, 96, 97, 500})
  void aLargeInputFitsOnAScreenAndLosesNoResultOrStep(int nameLength) {
    String name = " " + "n".repeat(nameLength);
    for (int i = 0; i < 200; i++) {
      opening.result("result" + i + name.repeat(2));
      opening.fix("fix" + i + name.repeat(9));
      opening.step("step" + i + name, "command" + i);
    }

    List<String> lines = opening.lines();

    List<String> screen = lines.subList(0, lines.indexOf(Opening.OVERFLOW_HEADING) - 1);
    assertThat(screen).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 100);
    long shown = screen.stream().filter(line -> line.startsWith("  - fix")).count();
    assertThat(String.join("\n", screen))
        .contains("result0", "fix0", "command0", "See below for " + (200 - shown) + " more.");
    assertThat(lines).filteredOn(line -> line.matches("result.*| +command.*")).hasSize(400);
  }

  @Test
  void aLongCommandStaysWholeAndCountsAsTheLinesThatItFills() {
    String command = "skew run" + " --rules a.yml".repeat(30);
    opening.step("Watch:", command);
    IntStream.range(0, 30).forEach(i -> opening.result("result"));

    assertThat(opening.lines().indexOf("    " + command)).isEqualTo(24 - 5);
  }

  @Test
  void aNameCannotControlTheTerminalOrAWorkflow() {
    opening.result("a".repeat(95) + "\n::error::\u001b[2J");

    assertThat(opening.lines()).allMatch(line -> line.matches("(?! *::)\\P{Cc}*"));
  }

  @Test
  void aLongLabelValueStaysOnOneLine() {
    String selector = "up{route=~\"" + "GET /orders|".repeat(10) + "\",job=\"a b\"}";

    assertThat(LineWrap.lines("it reads " + selector)).containsExactly("it reads", "  " + selector);
  }

  @Test
  void aNarrowTerminalWrapsSoonerButNotInALabelValue() {
    opening.result("it reads up{job=\"a b\"} only");

    assertThat(opening.lines(20, (paint, text) -> text))
        .containsExactly("it reads", "  up{job=\"a b\"} only");
  }
}
