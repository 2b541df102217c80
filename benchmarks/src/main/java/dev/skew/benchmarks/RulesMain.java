package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures whole {@code skew check} and {@code skew tune} commands on a team's rule files. */
public final class RulesMain {
  private static final int ROUNDS = Statistics.rounds(3);
  private static final int LINT_FINDINGS = 1;

  private RulesMain() {}

  /**
   * Takes a directory to check, a file to compare tunings with, and the files to tune. Run from the
   * root of the checkout.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length < 3) {
      throw new IllegalArgumentException("usage: benchmarks/run rules DIRECTORY BASELINE FILE...");
    }
    List<String> all;
    try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
      all = files.filter(Files::isRegularFile).map(Path::toString).sorted().toList();
    }
    List<String> tenth =
        IntStream.range(0, all.size()).filter(i -> i % 10 == 0).mapToObj(all::get).toList();

    Table table = new Table();
    compare(
        table,
        List.of("check"),
        List.of("a tenth of the files", "all " + all.size() + " files"),
        List.of(tenth, all));
    List<String> tuned = List.of(arguments).subList(1, arguments.length);
    compare(
        table,
        List.of("tune", "--no-cache"), // or later rounds would reuse the runs of the first
        tuned.stream().map(RulesMain::label).toList(),
        tuned.stream().map(List::of).toList());
    table.publish("rules", ROUNDS);
  }

  private static String label(String file) {
    Path path = Path.of(file).toAbsolutePath();
    return path.subpath(path.getNameCount() - 2, path.getNameCount()).toString();
  }

  /** The inputs alternate, and ratios are relative to the first. */
  private static void compare(
      Table table, List<String> command, List<String> labels, List<List<String>> inputs)
      throws IOException, InterruptedException {
    double[][] seconds = new double[inputs.size()][ROUNDS];
    double[][] ratios = new double[inputs.size()][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < inputs.size(); i++) {
        seconds[i][round] = seconds(command, inputs.get(i));
        ratios[i][round] = seconds[i][round] / seconds[0][round];
      }
    }
    for (int i = 0; i < inputs.size(); i++) {
      String row = "`%s`, %s".formatted(command.get(0), labels.get(i));
      table.putText(row, "wall time", "%.1f s", Statistics.median(seconds[i]));
      table.putText(row, "ratio", "%.2f", Statistics.median(ratios[i]));
    }
  }

  private static double seconds(List<String> command, List<String> files)
      throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of("./skew"));
    line.addAll(command);
    line.addAll(files);
    long startNanos = System.nanoTime();
    Process process =
        new ProcessBuilder(line)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (process.waitFor() > LINT_FINDINGS) {
      throw new IOException("failed: " + String.join(" ", line));
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
