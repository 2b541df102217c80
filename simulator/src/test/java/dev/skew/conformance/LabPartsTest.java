package dev.skew.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LabPartsTest {

  @Test
  void everyTranscriptIsInOneSoakPart() throws IOException {
    List<Transcript> inParts = new ArrayList<>();
    try (Stream<Path> parts = Files.list(Checkout.path(".ci/soak"))) {
      for (Path part : parts.toList()) {
        if (Files.readAllLines(part).contains(RealTranscriptIT.class.getSimpleName())) {
          inParts.addAll(Transcript.ofPart(String.valueOf(part.getFileName()).replace(".txt", "")));
        }
      }
    }

    assertThat(inParts)
        .isNotEmpty()
        .map(Transcript::name)
        .containsExactlyInAnyOrderElementsOf(
            Transcript.matching("").stream().map(Transcript::name).toList());
  }
}
