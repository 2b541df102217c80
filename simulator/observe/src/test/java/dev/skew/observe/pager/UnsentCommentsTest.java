package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.pager.UnsentRules.Entry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsentCommentsTest {

  private static final String ROUTING = "route: { receiver: pager }\n";

  @Test
  void readsWhatItHasWritten() throws BadFileException {
    UnsentRules unsent =
        new UnsentRules(List.of(new Entry("Down", Optional.empty(), Optional.of("not loaded"))));

    assertThat(UnsentComments.in("routing.yml", UnsentComments.addTo(ROUTING, unsent)))
        .isEqualTo(unsent);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"alert\": \"Do", "null", "{}", "{\"alert\": \"Down\", \"definition\": {}}"})
  void refusesADamagedCommentInsteadOfSendingItsAlert(String json) {
    assertThatThrownBy(() -> UnsentComments.in("routing.yml", ROUTING + "# skew unsent: " + json))
        .isInstanceOf(BadFileException.class)
        .hasMessageContaining("routing.yml:2")
        .hasMessageContaining("damaged");
  }
}
