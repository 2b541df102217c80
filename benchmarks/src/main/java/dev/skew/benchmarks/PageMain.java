package dev.skew.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * How soon the web page is there, and how smoothly it moves: a server, with a browser beside it.
 */
public final class PageMain {

  private static final String MINUTES = "10";

  private PageMain() {}

  /**
   * Measures and prints, from the root of the sources.
   *
   * @param arguments for how many minutes to watch the page's memory, 10 unless told
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    String minutes = arguments.length > 0 ? arguments[0] : MINUTES;
    ProcessBuilder browser =
        new ProcessBuilder("node", "visualizer/test/speed.mjs", minutes)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    try (LoadedServer server = LoadedServer.start("-Xmx512m")) {
      browser.environment().put("SKEW_SERVER", server.address());
      Process process = browser.start();
      Table table = read(process);
      if (process.waitFor() != 0) {
        throw new IOException("the browser benchmark did not complete");
      }
      table.publish("page");
    }
  }

  /** A line for each row: what, its figures and perhaps its aim, with tabs between them. */
  private static Table read(Process process) {
    List<String> lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .toList();
    if (lines.isEmpty()) {
      return Table.without("Chromium is not installed");
    }
    Table table = new Table();
    for (String line : lines) {
      String[] words = line.split("\t", -1);
      table.say(words[0], "measured", "%s", words[1]);
      table.say(words[0], "target", "%s", words[2]);
    }
    return table;
  }
}
