package dev.skew.serve.http.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HttpProblemTest {

  private enum Format {
    TEXT,
    JSON,
    HTML
  }

  @Test
  void aChoiceIsReadInAnyCase() {
    assertThat(HttpProblem.choice("format", "Json", Format.values())).isEqualTo(Format.JSON);
  }

  @Test
  void anUnknownChoiceListsTheKnownOnes() {
    assertThatThrownBy(() -> HttpProblem.choice("format", "pdf", Format.values()))
        .isInstanceOf(HttpProblem.class)
        .hasMessage("format must be text, json or html, got pdf");
  }
}
