package dev.skew.benchmarks;

import java.io.IOException;
import java.util.List;

/** Wall time of whole commands in a new JVM. */
public final class ColdMain {
  private static final int ROUNDS = Statistics.rounds(5);
  private static final List<String> COMMANDS =
      List.of(
          "run truth-crisis --seed 42",
          "query up --scenario truth-crisis --seed 42 --at 3m",
          "run truth-crisis --seeds 1..12");

  private ColdMain() {}

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    seconds("--version"); // builds the program
    seconds("list"); // creates its startup cache
    Table table = new Table();
    for (String command : COMMANDS) {
      double[] times = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        times[round] = seconds(command);
      }
      table.putText("`" + command + "`", "wall time", "%.1f s", Statistics.median(times));
    }
    table.publish("cold", ROUNDS);
  }

  private static double seconds(String command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(("./skew " + command).split(" "))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("SKEW_CACHE_WAIT", "yes");
    long start = System.nanoTime();
    if (builder.start().waitFor() != 0) {
      throw new IOException("failed: skew " + command);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
