package dev.skew.world.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the golden transcripts in {@code src/test/resources/transcripts}. {@code .ci/update}
 * regenerates them, and the changes must be reviewed.
 */
class TranscriptTest {

  private static final Path DIRECTORY = Path.of("src", "test", "resources", "transcripts");

  static Stream<Path> transcripts() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void replayMatchesTheTranscript(Path file) throws IOException {
    List<String> replayed = Transcript.replay(Files.readAllLines(file));

    ExpectedText.assertFile(file, String.join("\n", replayed) + "\n");
  }

  @Test
  void replayIsIdempotent() {
    List<String> script = List.of("> cluster 3", "> campaign n1", "> deliver");

    List<String> once = Transcript.replay(script);

    assertThat(Transcript.replay(once)).isEqualTo(once).hasSizeGreaterThan(10);
  }
}
