package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recommendations and gates on small, typical configurations. */
@Order(3)
class TuneVerdictsIT {

  private final TuneFixture skew;

  TuneVerdictsIT(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  @Test
  @Tag("soak")
  void aRecommendedForDurationOutlastsARoutineRestart() throws IOException {
    Answer tuning =
        skew.run("tune hold.rules.yml --scenario outage.yaml --seeds 1..20 --write better.yml");

    assertThat(tuning.out()).contains("'for' is bounded by rolling-restart");
    assertThat(skew.run("run routine-restart.yaml --rules better.yml").exitCode())
        .isEqualTo(ExitCode.MET);
  }
}
