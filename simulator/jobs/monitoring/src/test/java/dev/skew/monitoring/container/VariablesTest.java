package dev.skew.monitoring.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariablesTest {

  private static Variables of(String file) {
    return new Variables(name -> {}).over(Map.of(".env", file));
  }

  @ParameterizedTest
  @CsvSource({
    "$HOST:${PORT}, db:5432",
    "${ADDR}, db:5432",
    "${RAW}, $HOST",
    "${EMPTY:-a}${EMPTY-b}${UNSET-c}, ac",
    "${HOST:+a}${EMPTY:+b}${EMPTY+c}, ac",
    "${UNSET:-${ALSO:-$HOST}}, db",
    "${HOST:?required}, db",
    "$$HOST, $HOST"
  })
  void interpolatesAsComposeDoes(String text, String expanded) {
    String file =
        "\uFEFFexport HOST=db # comment\r\nPORT = 5432\r\nADDR=\"$HOST:$PORT\"\nRAW='$HOST'\nEMPTY=\n";

    assertThat(of(file).expand(text)).isEqualTo(expanded);
  }

  @Test
  void refusesVariablesThatGrowWithoutBound() {
    assertThatThrownBy(() -> of("A=0123456789\n" + "A=$A$A$A$A\n".repeat(30)))
        .hasMessageContaining("expands to more than");
    assertThatThrownBy(() -> of("").expand("${A:-".repeat(10_000))).hasMessageContaining("levels");
  }
}
