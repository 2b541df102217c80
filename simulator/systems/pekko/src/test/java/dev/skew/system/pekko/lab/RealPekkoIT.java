package dev.skew.system.pekko.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs each fault on a real cluster, and compares it with the recording. {@code -Dupdate=true}
 * records the results, {@code -Dfaults=REGEX} selects faults, {@code -Dtrials=N} repeats each, and
 * {@code -Dlabs=N} limits the clusters that run at a time.
 */
@Order(1)
@ResourceLock(Soak.LABS)
@Tag(Soak.LONG)
@Tag("soak")
class RealPekkoIT {

  private static final int LABS = Integer.getInteger("labs", 4);
  private static final int TRIALS = Integer.getInteger("trials", 1);
  private static final Pattern FAULTS = Pattern.compile(System.getProperty("faults", ""));
  private static final Duration HEALTHY = Duration.ofSeconds(20);

  /** Lines about the conditions of the trials. */
  private final List<String> notes = new ArrayList<>();

  private int finishedTrials;

  @Test
  void aRealClusterDoesWhatIsRecorded(@TempDir Path scratch) throws Exception {
    Optional<String> unavailable = LabNetwork.unavailableReason();
    assumeTrue(unavailable.isEmpty(), unavailable.orElse(""));
    List<LabFault> faults =
        Stream.of(LabFault.values())
            .filter(fault -> FAULTS.matcher(fault.label()).find())
            .flatMap(fault -> Collections.nCopies(TRIALS, fault).stream())
            .toList();
    assertThat(faults).as("the faults that -Dfaults selects").isNotEmpty();
    NodeJvm jvm = NodeJvm.prepare(scratch);

    List<TrialResult> results = new ArrayList<>();
    for (int first = 0; first < faults.size(); first += LABS) {
      List<LabFault> batch = faults.subList(first, Math.min(first + LABS, faults.size()));
      results.addAll(undisturbedResults(batch, jvm));
    }

    if (Boolean.getBoolean("update")) {
      ResultFile.RECORDED.update("programs: " + NodeJvm.programs(), results);
    }
    assertThat(results)
        .allSatisfy(
            real ->
                assertThat(ResultFile.RECORDED.trialsOf(real.fault()))
                    .anyMatch(recorded -> recorded.predicts(real), "is like " + real));
  }

  /** A disturbed trial is repeated once. */
  private List<TrialResult> undisturbedResults(List<LabFault> faults, NodeJvm jvm)
      throws Exception {
    List<TrialLog> logs = new ArrayList<>(runSideBySide(faults, jvm));
    List<LabFault> disturbed =
        logs.stream().filter(log -> !log.disturbances().isEmpty()).map(TrialLog::fault).toList();
    logs.removeIf(log -> !log.disturbances().isEmpty());
    logs.addAll(runSideBySide(disturbed, jvm));

    assertThat(logs.stream().flatMap(log -> log.disturbances().stream()))
        .as("signs of a busy machine; stop other work, or lower -Dlabs")
        .isEmpty();
    return logs.stream().map(TrialLog::result).toList();
  }

  /** A cluster that starts would disturb the others, so no fault begins until all are up. */
  private List<TrialLog> runSideBySide(List<LabFault> faults, NodeJvm jvm) throws Exception {
    List<RealCluster> clusters = new ArrayList<>();
    ExecutorService pool = Executors.newCachedThreadPool();
    try {
      List<Callable<TrialLog>> trials = new ArrayList<>();
      for (LabFault fault : faults) {
        RealCluster cluster = new RealCluster(fault);
        clusters.add(cluster);
        note(fault.label() + " was up after " + cluster.start(jvm).toMillis() + " ms");
        // The faults begin a second apart, so that the clusters are not all busy at once.
        Duration healthy = HEALTHY.plusSeconds(trials.size());
        trials.add(() -> cluster.runTrial(healthy));
      }
      List<TrialLog> logs = new ArrayList<>();
      for (Future<TrialLog> trial : pool.invokeAll(trials)) {
        TrialLog log = trial.get();
        String name = "real-" + ++finishedTrials;
        log.save(name);
        note("%s had %d disturbances: %s".formatted(name, log.disturbances().size(), log.result()));
        logs.add(log);
      }
      return logs;
    } finally {
      pool.shutdownNow();
      clusters.forEach(RealCluster::close);
    }
  }

  private void note(String text) throws IOException {
    notes.add(text + "; load " + Files.readString(Path.of("/proc/loadavg")).split(" ", -1)[0]);
    Files.createDirectories(TrialLog.DIRECTORY);
    Files.write(TrialLog.DIRECTORY.resolve("conditions.txt"), notes);
  }
}
