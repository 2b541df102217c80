package dev.skew.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The real programs give the recorded facts of every transcript. With {@code -Dupdate=true}, they
 * replace those facts.
 */
@Tag("soak")
@Isolated // Other work would cause latency alerts.
class RealTranscriptTest {

  /** A lab mostly waits, so many fit on two cores. */
  private final ExecutorService labs = Executors.newFixedThreadPool(Integer.getInteger("labs", 8));

  /** Starting is the expensive part, and would disturb the labs that are running. */
  private final Semaphore starting = new Semaphore(2);

  @TestFactory
  List<DynamicTest> realProgramsGiveTheRecordedFacts(@TempDir Path scratch) throws Exception {
    Optional<String> obstacle = Lab.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle.orElse(""));
    Path cache = Files.createDirectory(scratch.resolve("cache"));
    List<Transcript> transcripts = Transcript.selected();
    Map<Rig, Optional<String>> missing = new HashMap<>();
    for (Rig rig : transcripts.stream().map(Transcript::rig).distinct().toList()) {
      missing.put(rig, rig.prepare(cache));
    }

    List<DynamicTest> tests = new ArrayList<>();
    for (Transcript transcript : transcripts) {
      Optional<String> absent = missing.getOrDefault(transcript.rig(), Optional.empty());
      if (absent.isPresent()) {
        tests.add(dynamicTest(transcript.name(), () -> assumeTrue(false, absent.get())));
      } else {
        Future<List<List<String>>> facts = labs.submit(() -> play(transcript, scratch, cache));
        tests.add(dynamicTest(transcript.name(), () -> check(transcript, facts.get())));
      }
    }
    return tests;
  }

  private List<List<String>> play(Transcript transcript, Path scratch, Path cache)
      throws Exception {
    Lab lab;
    starting.acquire();
    try {
      Path directory = Files.createTempDirectory(scratch, "lab");
      lab = Lab.start(transcript, directory, cache);
    } finally {
      starting.release();
    }
    try (lab) {
      lab.run("sleep " + Side.WARM_UP.toSeconds());
      return transcript.play(lab, "real");
    }
  }

  private static void check(Transcript transcript, List<List<String>> facts) throws Exception {
    if (Boolean.getBoolean("update")) {
      assertThat(transcript.rig().missingRules()).as("rules that a recording needs").isEmpty();
      assertThat(Files.readAllLines(transcript.file()))
          .as("the file, which was edited during the run")
          .isEqualTo(transcript.lines());
      Files.write(transcript.file(), transcript.withRecorded(facts));
    } else {
      transcript.verify(Step::recorded, facts);
    }
  }

  @AfterEach
  void stopLabs() {
    labs.shutdownNow();
  }
}
