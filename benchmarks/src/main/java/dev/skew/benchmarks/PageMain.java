package dev.skew.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Measures the web UI's load time and smoothness, with a server and a browser. */
public final class PageMain {

  private static final String MINUTES = "10";

  private PageMain() {}

  /**
   * Run from the root of the checkout.
   *
   * @param arguments the minutes for which to watch the page's memory (default: 10)
   */
  public static void main(String[] arguments) throws Exception {
    Rounds.publish("page", () -> measure(arguments.length > 0 ? arguments[0] : MINUTES));
  }

  /** Without Chromium, the script prints only a note, and the table is empty. */
  private static Table measure(String minutes) throws IOException, InterruptedException {
    ProcessBuilder browser =
        new ProcessBuilder("node", "visualizer/test/speed.mjs", minutes)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx2g")) {
      browser.environment().put("SKEW_SERVER", server.api().base());
      Process process = browser.start();
      Table table = read(process);
      if (process.waitFor() != 0) {
        throw new IOException("the browser benchmark did not complete");
      }
      return table;
    }
  }

  /** Parses one row per line: the name and the result, separated by a tab. */
  private static Table read(Process process) {
    List<String> lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .toList();
    Table table = new Table();
    for (String line : lines) {
      String[] fields = line.split("\t", -1);
      table.putText(fields[0], "measured", "%s", fields[1]);
    }
    return table;
  }
}
