package dev.skew.conformance;

import dev.skew.testkit.Soak;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that Skew produces the same facts as the real programs for every transcript. */
class TranscriptTest {

  private static final int SEEDS = Soak.ENABLED ? 3 : 1;

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.skew.conformance.Transcript#selected")
  void skewProducesTheRecordedFacts(Transcript transcript) throws Exception {
    String rules = transcript.rig().rules();
    for (long seed = 1; seed <= SEEDS; seed++) {
      try (Side skew = new Sandbox(transcript.scenario(), seed, rules)) {
        transcript.verify(Step::simulated, transcript.play(skew, "skew"));
      }
    }
  }
}
