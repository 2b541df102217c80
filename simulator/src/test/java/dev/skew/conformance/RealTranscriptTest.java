package dev.skew.conformance;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Checks that the real programs produce the recorded facts of every transcript; {@code
 * -Dupdate=true} records them again.
 */
@Tag("soak")
@Order(1)
@ResourceLock(Soak.LABS)
@Tag(Soak.LONG)
class RealTranscriptTest {

  /** A lab mostly waits, so many fit on two cores. */
  private static final int LABS = Integer.getInteger("labs", 9);

  private final ExecutorService startPool = Executors.newFixedThreadPool(2);
  private final ExecutorService playPool = Executors.newFixedThreadPool(LABS);

  @TestFactory
  List<DynamicTest> realProgramsProduceTheRecordedFacts(@TempDir Path scratch) throws Exception {
    Optional<String> unavailableReason = Lab.unavailableReason();
    assumeTrue(unavailableReason.isEmpty(), unavailableReason.orElse(""));
    Path cache = Files.createDirectory(scratch.resolve("cache"));
    Map<Rig, List<Transcript>> byRig =
        Transcript.selected().stream()
            // A batch lasts as long as its longest transcript.
            .sorted(Comparator.comparingInt(Transcript::sleepSeconds).reversed())
            .collect(groupingBy(Transcript::rig, LinkedHashMap::new, toList()));

    List<DynamicTest> tests = new ArrayList<>();
    for (Map.Entry<Rig, List<Transcript>> entry : byRig.entrySet()) {
      List<Transcript> transcripts = entry.getValue();
      Optional<String> missing = entry.getKey().prepare(cache);
      if (missing.isPresent()) {
        transcripts.forEach(
            each -> tests.add(dynamicTest(each.name(), () -> abort(missing.get()))));
        continue;
      }
      int labs = Math.min(LABS, entry.getKey().maxLabs());
      for (int from = 0; from < transcripts.size(); from += labs) {
        int to = Math.min(from + labs, transcripts.size());
        tests.addAll(playTogether(transcripts.subList(from, to), scratch, cache));
      }
    }
    return tests;
  }

  /** Starting a lab would cause latency alerts in others, so all start before any is monitored. */
  private List<DynamicTest> playTogether(List<Transcript> transcripts, Path scratch, Path cache)
      throws InterruptedException {
    List<Callable<Lab>> starts = new ArrayList<>();
    for (Transcript each : transcripts) {
      starts.add(() -> Lab.start(each, Files.createTempDirectory(scratch, "lab"), cache));
    }
    List<Future<Lab>> labs = startPool.invokeAll(starts);

    List<Callable<List<List<String>>>> plays = new ArrayList<>();
    for (int i = 0; i < labs.size(); i++) {
      Transcript transcript = transcripts.get(i);
      Future<Lab> lab = labs.get(i);
      plays.add(() -> play(transcript, lab.get()));
    }
    List<Future<List<List<String>>>> results = playPool.invokeAll(plays);

    List<DynamicTest> tests = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      Transcript transcript = transcripts.get(i);
      Future<List<List<String>>> facts = results.get(i);
      tests.add(dynamicTest(transcript.name(), () -> check(transcript, facts.get())));
    }
    return tests;
  }

  private static List<List<String>> play(Transcript transcript, Lab lab) throws Exception {
    try (lab) {
      ShellAnswer warmUp =
          lab.run("systemctl start prometheus && sleep " + Side.WARM_UP.toSeconds());
      assertThat(warmUp.exitCode()).as(warmUp.text()).isZero();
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
    startPool.shutdownNow();
    playPool.shutdownNow();
  }
}
