package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogVariablesTest {
  private static final Map<String, String> VALUES =
      Map.of("path", "/$1", "work", "20", "limit", "100");

  @ParameterizedTest
  @CsvSource({
    "GET ${path}, GET /$1",
    "${4*work}, 80",
    "${610/work}, 31",
    "${0.9*limit-work}, 70",
    "${0.1*limit-work}, 1"
  })
  void aValueIsInsertedAsItIsOrScaledToAPositiveWholeNumber(String text, String expanded) {
    assertThat(CatalogVariables.expand(text, VALUES)).isEqualTo(expanded);
  }

  @Test
  void aVariableWithoutAValueStays() {
    String text = "${duration} ${2*rate} ${2*limit-used}";

    assertThat(CatalogVariables.expand(text, VALUES)).isEqualTo(text);
  }
}
