package dev.skew.conformance;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.skew.kernel.Batches;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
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
import org.opentest4j.TestAbortedException;

/**
 * Checks that the real programs produce the recorded facts of every transcript; {@code
 * -Dupdate=true} records them again.
 */
@Tag("soak")
@Order(1)
@ResourceLock(Soak.LABS)
@Tag(Soak.LONG)
class RealTranscriptIT {

  /** A lab mostly waits, so many fit on two cores. */
  private static final int LABS = Integer.getInteger("labs", 9);

  private static final boolean UPDATE = Boolean.getBoolean("update");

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
      String programs = entry.getKey().programs(cache);
      System.out.println("The lab runs " + programs);
      int labs = Math.min(LABS, entry.getKey().maxLabs());
      Map<Transcript, Future<List<List<String>>>> runs = playAll(transcripts, labs, scratch, cache);
      if (!UPDATE) {
        // Real programs are not deterministic, so a difference counts if a second run has one too.
        List<Transcript> different =
            transcripts.stream()
                .filter(each -> reportsFailure(each, requireNonNull(runs.get(each))))
                .toList();
        runs.putAll(playAll(different, labs, scratch, cache));
      }
      runs.forEach(
          (each, run) ->
              tests.add(dynamicTest(each.name(), () -> check(each, programs, run.get()))));
    }
    return tests;
  }

  /** Whether a run has failed, in which case it prints why. */
  private static boolean reportsFailure(Transcript transcript, Future<List<List<String>>> run) {
    try {
      transcript.verify(Step::recorded, run.get());
      return false;
    } catch (TestAbortedException withoutPublicRules) {
      return false;
    } catch (Exception | AssertionError failure) {
      System.err.printf("%s is repeated after: %s%n", transcript, failure);
      return true;
    }
  }

  private Map<Transcript, Future<List<List<String>>>> playAll(
      List<Transcript> transcripts, int labs, Path scratch, Path cache)
      throws InterruptedException {
    Map<Transcript, Future<List<List<String>>>> runs = new LinkedHashMap<>();
    for (List<Transcript> batch : Batches.of(transcripts, labs)) {
      Iterator<Transcript> each = batch.iterator();
      playTogether(batch, scratch, cache).forEach(run -> runs.put(each.next(), run));
    }
    return runs;
  }

  /** Starting a lab would cause latency alerts in others, so all start before any is monitored. */
  private List<Future<List<List<String>>>> playTogether(
      List<Transcript> transcripts, Path scratch, Path cache) throws InterruptedException {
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
    return playPool.invokeAll(plays);
  }

  private static List<List<String>> play(Transcript transcript, Lab lab) throws Exception {
    try (lab) {
      ShellAnswer warmUp =
          lab.run("systemctl start prometheus && sleep " + Side.WARM_UP.toSeconds());
      assertThat(warmUp.exitCode()).as(warmUp.text()).isZero();
      return transcript.play(lab, "real");
    }
  }

  private static void check(Transcript transcript, String programs, List<List<String>> facts)
      throws Exception {
    if (UPDATE) {
      assertThat(transcript.rig().missingRules()).as("rules that a recording needs").isEmpty();
      assertThat(Files.readAllLines(transcript.file()))
          .as("the file, which was edited during the run")
          .isEqualTo(transcript.lines());
      Files.write(transcript.file(), transcript.withRecorded(programs, facts));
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
