package dev.skew.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Compares the time for which PostgreSQL accepts no writes after its primary is killed. The soak
 * test repeats the real trials; {@code -Dupdate=true} records them.
 */
@Order(1)
@ResourceLock(Soak.LABS)
@Tag(Soak.LONG)
class FailoverTimeIT {

  private static final Path RECORDED = Rig.ROOT.resolve("postgres/failover-seconds");
  private static final int TRIALS = 10;
  private static final int LABS = 5;
  private static final int SEEDS = Soak.ENABLED ? 100 : 5;
  private static final long LOOP_WAIT_NANOS = 10 * SimTime.SECOND;
  private static final double TOLERANCE_PERCENT = 20;

  @Test
  void theMedianIsNearTheRecordedOne() throws Exception {
    List<Double> recorded =
        Files.readAllLines(RECORDED).stream()
            .filter(line -> !line.startsWith("#"))
            .map(Double::valueOf)
            .toList();

    assertThat(recorded).hasSize(TRIALS);
    assertSimulatedMedianIsNear(recorded);
  }

  @Test
  @Tag("soak")
  void theMedianIsNearThatOfRealTrials(@TempDir Path scratch) throws Exception {
    Optional<String> unavailable = Lab.unavailableReason();
    assumeTrue(unavailable.isEmpty(), unavailable.orElse(""));
    Optional<String> missing = setting().rig().prepare(scratch);
    assumeTrue(missing.isEmpty(), missing.orElse(""));

    List<Double> seconds = new ArrayList<>();
    Callable<Double> trial = () -> realTrial(scratch);
    ExecutorService pool = Executors.newFixedThreadPool(LABS);
    try {
      for (Future<Double> each : pool.invokeAll(Collections.nCopies(TRIALS, trial))) {
        seconds.add(each.get());
      }
    } finally {
      pool.shutdownNow();
    }

    if (Boolean.getBoolean("update")) {
      List<String> lines = new ArrayList<>();
      lines.add("# programs: " + setting().rig().programs(scratch));
      seconds.stream().sorted().map(String::valueOf).forEach(lines::add);
      Files.write(RECORDED, lines);
    }
    assertSimulatedMedianIsNear(seconds);
  }

  private static void assertSimulatedMedianIsNear(List<Double> real) throws Exception {
    Scenario scenario = setting().scenario();
    List<Double> simulated =
        IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> simulatedTrial(scenario, seed)).toList();
    String figures = "real: %s%nSkew: %s%n".formatted(summary(real), summary(simulated));
    Files.createDirectories(Transcript.LOGS);
    Files.writeString(Transcript.LOGS.resolve("failover.txt"), figures);

    assertThat(median(simulated))
        .as(figures)
        .isCloseTo(median(real), withinPercentage(TOLERANCE_PERCENT));
  }

  /** The trials use the cluster and the workload of this transcript. */
  private static Transcript setting() throws IOException {
    return TranscriptReader.read(Rig.ROOT.resolve("postgres/primary-killed.txt"));
  }

  private static double realTrial(Path scratch) throws Exception {
    try (Lab lab = Lab.start(setting(), Files.createTempDirectory(scratch, "lab"), scratch)) {
      ShellAnswer answer = lab.run("time-failover");
      assertThat(answer.exitCode()).as(answer.text()).isZero();
      return Double.parseDouble(answer.out());
    }
  }

  /** The kills are spread evenly over one loop of Patroni. */
  private static double simulatedTrial(Scenario scenario, long seed) {
    long atNanos = 10 * SimTime.SECOND + seed * LOOP_WAIT_NANOS / SEEDS;
    TimedCommand kill =
        new TimedCommand(atNanos, "chaos node crash --kind kill --nodes postgres-0");
    RunRequest request =
        new RunRequest(scenario, seed, List.of(kill), OptionalLong.of(60 * SimTime.SECOND));
    return TestScenarios.measured(
        new Simulation().run(request, RunListener.NONE), "longest-write-gap");
  }

  private static String summary(List<Double> seconds) {
    return String.format(
        Locale.ROOT,
        "%d trials, minimum %.1f s, median %.1f s, maximum %.1f s",
        seconds.size(),
        Collections.min(seconds),
        median(seconds),
        Collections.max(seconds));
  }

  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
