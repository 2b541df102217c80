package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.judge.gate.Requirement;
import dev.skew.kernel.text.JsonText;
import dev.skew.map.coverage.MapStage;
import dev.skew.runs.job.OptionStyle;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class TuneOptionsTest {

  private static final String ALL_FLAGS =
      """
      --faults=a,b --faults=c --set=api:db.timeout=none --per-entry --simulate --routine=off
      --exhaustive --time-budget=2m --until=LOSSES --page-budget=1/day --holdout=50% --accept-guesses
      --require=recall>=1 --require=precision>=1 --allow-untested --allow-undelivered
      --allow-assumed""";

  private static final JsonNode ALL_PROPERTIES =
      JsonText.parse(
          """
          {"faults": ["a", "b", "c"], "set": ["api:db.timeout=none"], "perEntry": true,
           "simulate": true, "baseline": "off", "exhaustive": true, "timeBudget": "2m",
           "until": "losses", "pageBudget": "1/day", "holdout": "50%", "acceptGuesses": true,
           "require": "recall>=1,precision>=1", "allowUntested": true, "allowUndelivered": true,
           "allowAssumed": true}""");

  private static TuneOptions fromFlags(String... flags) {
    return CommandLine.populateCommand(new TuneOptions(), flags);
  }

  @Test
  void theReleasedFlagsGiveTheReleasedProperties() {
    assertThat(fromFlags(ALL_FLAGS.split("\\s", -1)).toJson()).isEqualTo(ALL_PROPERTIES);
  }

  @Test
  void propertiesAreReadAndWrittenUnchanged() {
    TuneOptions options = TuneOptions.of(ALL_PROPERTIES);

    assertThat(options.toJson()).isEqualTo(ALL_PROPERTIES);
    assertThat(options.until()).isEqualTo(MapStage.LOSSES);
    assertThat(options.timeBudget()).contains(Duration.ofMinutes(2));
    assertThat(options.gate(false).requirements())
        .extracting(Requirement::text)
        .containsExactly("recall>=1", "precision>=1");
  }

  @Test
  void anOptionThatIsNotGivenIsNotWritten() {
    TuneOptions options = fromFlags();

    assertThat(options.toJson()).isEmpty();
    assertThat(options.until()).isEqualTo(MapStage.COMPLETE);
  }

  @ParameterizedTest
  @CsvSource({
    "--routine, baseline",
    "--time-budget, timeBudget",
    "--page-budget, pageBudget",
    "--holdout, holdout",
    "--require, require"
  })
  void anInvalidValueIsNamedAsItsAuthorWroteIt(String flag, String property) {
    TuneOptions options = fromFlags(flag, "soon");

    assertThatThrownBy(() -> options.validate(OptionStyle.FLAGS))
        .hasMessageStartingWith(flag + ": ");
    assertThatThrownBy(() -> options.validate(OptionStyle.FIELDS))
        .hasMessageStartingWith(property + ": ");
  }
}
