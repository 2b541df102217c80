package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How long it takes to judge all shipped alert rules by many futures of half an hour each, and what
 * a second core and a second process are worth.
 */
public final class TuningMain {

  /** Futures for each job, in a short run and in a long one. */
  private static final int FEW = 15;

  private static final int MANY = 45;

  /** In each all take their turn, so that a busy neighbour of the machine meets everybody. */
  private static final int ROUNDS = 3;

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

  private final Path folder;

  private TuningMain(Path folder) {
    this.folder = folder;
  }

  /** Measures and prints, from the root of the sources. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Files.createDirectories(Path.of("benchmarks/target/tune"));
    String truth = Files.readString(Path.of("scenarios/rules/truth-health.yml"));
    String async = Files.readString(Path.of("scenarios/rules/async-health.yml"));
    Files.writeString(folder.resolve("rules.yml"), truth + async.replaceFirst("(?m)^groups:$", ""));
    Files.writeString(folder.resolve("half-hour.yaml"), SCENARIO);
    new TuningMain(folder).run(truth.split("- alert:").length + async.split("- alert:").length - 2);
  }

  private void run(int rules) throws IOException, InterruptedException {
    double[] seconds = new double[ROUNDS];
    double[] jobs = new double[ROUNDS];
    double[] processes = new double[ROUNDS];
    double[] loops = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      double one = secondsEach(1, 1);
      seconds[round] = secondsEach(2, 1);
      jobs[round] = one / seconds[round];
      processes[round] = one / secondsEach(1, 2);
      loops[round] = twoLoops();
    }
    double bound = Statistics.median(loops);
    Table table = new Table();
    String row = "1,000 seeds, " + rules + " rules, two jobs";
    table.say(row, "measured", "%.1f min", Statistics.median(seconds) * 1_000 / 60);
    table.say(row, "target", "at most 10 min");
    gain(table, "two jobs vs. one", Statistics.median(jobs), bound);
    gain(table, "two processes vs. one", Statistics.median(processes), bound);
    table.say("two loops vs. one", "measured", "%.2fx as fast", bound);
    table.publish("tune");
  }

  /** Two processors may be one that takes turns, so that no program gains more than loops do. */
  private static void gain(Table table, String row, double gain, double bound) {
    table.say(row, "measured", "%.2fx as fast", gain);
    table.say(row, "target", "at least %.2fx", 0.9 * bound);
  }

  /** Seconds for each further future, once programs have started and are compiled. */
  private double secondsEach(int jobs, int processes) throws IOException, InterruptedException {
    double few = judge(jobs, processes, FEW * jobs);
    double many = judge(jobs, processes, MANY * jobs);
    return (many - few) / ((MANY - FEW) * jobs * processes);
  }

  /**
   * How much sooner two loops are done side by side than one after the other. They share nothing
   * but memory, in which they make an object a turn, as programs do.
   */
  private static double twoLoops() throws InterruptedException {
    loop();
    long began = System.nanoTime();
    loop();
    long alone = System.nanoTime() - began;
    Thread other = new Thread(TuningMain::loop);
    began = System.nanoTime();
    other.start();
    loop();
    other.join();
    return 2.0 * alone / (System.nanoTime() - began);
  }

  private static void loop() {
    new JavaQueue().run(new HopWork(1_000, 40_000_000));
  }

  /** Seconds until every one of the processes has judged the rules by its own seeds. */
  private double judge(int jobs, int processes, int seeds)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    List<Process> all = new ArrayList<>();
    for (int i = 0; i < processes; i++) {
      all.add(start(jobs, i * seeds + 1, (i + 1) * seeds));
    }
    for (Process each : all) {
      if (each.waitFor() != 0) {
        throw new IOException("tune failed: " + Files.readString(folder.resolve("errors")));
      }
    }
    return (System.nanoTime() - began) / 1e9;
  }

  private Process start(int jobs, int first, int last) throws IOException {
    return new ProcessBuilder(
            "./skew",
            "tune",
            folder.resolve("rules.yml").toString(),
            "--scenario=" + folder.resolve("half-hour.yaml"),
            "--seeds=" + first + ".." + last,
            "--jobs=" + jobs)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(folder.resolve("errors").toFile())
        .start();
  }
}
