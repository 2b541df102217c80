package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Wall time of whole commands in a new JVM, optionally in alternation with another launcher. */
public final class ColdMain {
  private static final int ROUNDS = 5;
  private static final List<String> COMMANDS =
      List.of(
          "run truth-crisis --seed 42",
          "query up --scenario truth-crisis --seed 42 --at 3m",
          "run truth-crisis --seeds 1..12");

  private ColdMain() {}

  /** Run from the root of the checkout. The optional argument is the baseline's launcher. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> launchers =
        Stream.concat(Stream.of("./skew"), Stream.of(arguments).limit(1))
            .map(each -> Path.of(each).toAbsolutePath().toString())
            .toList();
    for (String launcher : launchers) {
      seconds(launcher, "--version"); // builds the program and its startup cache
    }
    Table table = new Table();
    for (String command : COMMANDS) {
      double[][] times = new double[launchers.size()][ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        for (int i = 0; i < launchers.size(); i++) {
          times[i][round] = seconds(launchers.get(i), command);
        }
      }
      String row = "`" + command + "`";
      table.putText(row, "wall time", "%.1f s", Statistics.median(times[0]));
      if (launchers.size() > 1) {
        table.putText(row, "baseline", "%.1f s", Statistics.median(times[1]));
        table.putText(
            row,
            "ratio",
            "%.2f",
            Statistics.median(
                IntStream.range(0, ROUNDS).mapToDouble(i -> times[0][i] / times[1][i]).toArray()));
      }
    }
    table.publish("cold");
  }

  private static double seconds(String launcher, String command)
      throws IOException, InterruptedException {
    // Outside the root, so that each launcher uses its own scenarios.
    ProcessBuilder builder =
        new ProcessBuilder(
                Stream.concat(Stream.of(launcher), Stream.of(command.split(" "))).toList())
            .directory(Path.of("benchmarks").toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    long start = System.nanoTime();
    if (builder.start().waitFor() != 0) {
      throw new IOException("failed: " + launcher + " " + command);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
