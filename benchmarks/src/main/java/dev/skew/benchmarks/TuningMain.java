package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how long it takes to evaluate all built-in alert rules on many half-hour runs, and the
 * speedup from a second core or process.
 */
public final class TuningMain {

  /** Seeds per job in a short and in a long measurement. */
  private static final int FEW = 6;

  private static final int MANY = 18;

  /** Each round runs all variants, so that a noisy neighbor affects them alike. */
  private static final int ROUNDS = Statistics.rounds(3);

  private static final String SCENARIO =
      """
      name: half-hour
      description: Half an hour of a group with a light load, and a fault of a few minutes.
      duration: 30m
      topology:
        nodes:
          - { role: etcd, count: 5 }
          - { role: client }
      workloads:
        - name: config
          target: consensus
          open: { rate: 10/s, sessions: 10 }
          keys: { count: 50 }
          mix: { linearizable: 1, write: 1 }
      timeline:
        - at: [8m, 12m]
          for: 3m
          fault: chaos network partition --nodes 40%
        - at: [8m, 12m]
          for: 10m
          fault: chaos time jump --by +5m --nodes 20%
      """;

  private final Path directory;

  private TuningMain(Path directory) {
    this.directory = directory;
  }

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Files.createDirectories(Path.of("benchmarks/target/tune"));
    String truth = Files.readString(Path.of("scenarios/rules/truth-health.yml"));
    String async = Files.readString(Path.of("scenarios/rules/async-health.yml"));
    Files.writeString(
        directory.resolve("rules.yml"), truth + async.replaceFirst("(?m)^groups:$", ""));
    Files.writeString(directory.resolve("half-hour.yaml"), SCENARIO);
    new TuningMain(directory)
        .run(truth.split("- alert:").length + async.split("- alert:").length - 2);
  }

  private void run(int rules) throws IOException, InterruptedException {
    double[] seconds = new double[ROUNDS];
    double[] jobs = new double[ROUNDS];
    double[] processes = new double[ROUNDS];
    double[] loops = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      double one = secondsPerSeed(1, 1);
      seconds[round] = secondsPerSeed(2, 1);
      jobs[round] = one / seconds[round];
      processes[round] = one / secondsPerSeed(1, 2);
      loops[round] = twoLoops();
    }
    Table table = new Table();
    String row = "1,000 seeds, " + rules + " rules, two jobs";
    table.putText(row, "measured", "%.1f min", Statistics.median(seconds) * 1_000 / 60);
    table.putText("two jobs vs. one", "measured", "%.2fx as fast", Statistics.median(jobs));
    table.putText(
        "two processes vs. one", "measured", "%.2fx as fast", Statistics.median(processes));
    table.putText("two loops vs. one", "measured", "%.2fx as fast", Statistics.median(loops));
    table.publish("tune", ROUNDS);
  }

  /** The seconds per additional seed, which excludes startup. */
  private double secondsPerSeed(int jobs, int processes) throws IOException, InterruptedException {
    double few = timeTuning(jobs, processes, FEW * jobs);
    double many = timeTuning(jobs, processes, MANY * jobs);
    return (many - few) / ((MANY - FEW) * jobs * processes);
  }

  /**
   * The speedup of two parallel loops over sequential ones. They share only memory, and allocate an
   * object per iteration like a real program.
   */
  private static double twoLoops() throws InterruptedException {
    loop();
    long startNanos = System.nanoTime();
    loop();
    long alone = System.nanoTime() - startNanos;
    Thread other = new Thread(TuningMain::loop);
    startNanos = System.nanoTime();
    other.start();
    loop();
    other.join();
    return 2.0 * alone / (System.nanoTime() - startNanos);
  }

  private static void loop() {
    new JavaQueue().run(new HopWork(1_000, 20_000_000));
  }

  /** The seconds until all processes have evaluated the rules on their seeds. */
  private double timeTuning(int jobs, int processes, int seeds)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    List<Process> all = new ArrayList<>();
    for (int i = 0; i < processes; i++) {
      all.add(start(jobs, i * seeds + 1, (i + 1) * seeds));
    }
    for (Process each : all) {
      if (each.waitFor() != 0) {
        throw new IOException("tune failed: " + Files.readString(directory.resolve("errors")));
      }
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private Process start(int jobs, int first, int last) throws IOException {
    return new ProcessBuilder(
            "./skew",
            "tune",
            directory.resolve("rules.yml").toString(),
            "--scenario=" + directory.resolve("half-hour.yaml"),
            "--seeds=" + first + ".." + last,
            "--no-cache",
            "--jobs=" + jobs)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(directory.resolve("errors").toFile())
        .start();
  }
}
