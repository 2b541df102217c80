package dev.skew.training.exam;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.training.Play;
import dev.skew.training.Scoreboard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsFileTest {

  @Test
  void aShorterScoreboardReplacesALongerOne(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("results.json");
    Play play =
        new Play("member-down", 1L, "frozen", Play.Result.CRASHED, List.of("a reason"), null);
    try (ResultsFile results = new ResultsFile(file)) {
      assertThat(results.read()).isEmpty();
      results.write(new Scoreboard("agent", 2, List.of(play, play)));
      results.write(new Scoreboard("agent", 2, List.of(play)));
    }

    assertThat(Files.readString(file)).containsOnlyOnce("a reason");
    try (ResultsFile results = new ResultsFile(file)) {
      assertThat(results.read()).containsExactly(play);
    }
  }
}
