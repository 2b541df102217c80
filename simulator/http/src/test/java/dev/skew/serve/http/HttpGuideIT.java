package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The requests in the HTTP guide and docs/server/http.md work, and every setting is explained; run
 * {@code .ci/update} to regenerate the table of settings.
 */
class HttpGuideIT {

  private static final Path REFERENCE = Checkout.path("docs/server/http.md");
  private static final Path GUIDE = Checkout.path("docs/guides/http-control.md");
  private static final Path SETTINGS_PAGE = Checkout.path("docs/reference/settings.md");
  private static final Path SETTINGS =
      Checkout.path("simulator/hosting/src/main/resources/reference.conf");
  private static final String TABLE =
      "| Setting | Default | Environment variable | Description |\n| --- | --- | --- | --- |\n";
  private static final Pattern SHELL = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);

  private static final Pattern OUTPUT = Pattern.compile("```text\\n(.*?)```", Pattern.DOTALL);

  /** Fails on HTTP errors, and skips promtool if it is not installed. */
  private static final String PRELUDE =
      """
      set -e
      curl() { command curl --silent --show-error --fail "$@"; echo; }
      promtool() { if type -P promtool >/dev/null; then command promtool "$@"; fi; }
      """;

  @Test
  @Tag("soak")
  void codeBlocksRunInOrder(@TempDir Path directory) throws IOException, InterruptedException {
    try (RunningServer server = new RunningServer(directory.resolve("data"), "")) {
      run(REFERENCE, server, directory);
      String output = run(GUIDE, server, directory);

      // The skew commands, such as replay, are not part of the script.
      List<String> samples =
          OUTPUT
              .matcher(Files.readString(GUIDE))
              .results()
              .map(block -> block.group(1))
              .filter(sample -> !sample.startsWith("replay "))
              .toList();
      assertThat(samples).isNotEmpty();
      assertThat(output).containsSubsequence(samples);
    }
  }

  private static String run(Path document, RunningServer server, Path directory)
      throws IOException, InterruptedException {
    String script = script(Files.readString(document));
    assertThat(script).contains("curl ");
    Process shell =
        new ProcessBuilder(
                "bash",
                "-c",
                PRELUDE + script.replace("localhost:8321", server.uri("/").getAuthority()))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();

    int exitCode = shell.waitFor();
    String output = Files.readString(directory.resolve("output"));
    assertThat(exitCode).as(output).isZero();
    // A pipeline hides the exit code of curl. Error 22 is an HTTP status of 400 or above.
    assertThat(output).doesNotContain("curl: (22)");
    assertThat(output).doesNotContain("skew: the clock is paused");
    return output;
  }

  /** Omits the skew commands and the handling of the server process: one is running already. */
  private static String script(String document) {
    return SHELL
        .matcher(document)
        .results()
        .map(block -> block.group(1))
        .flatMap(String::lines)
        .filter(line -> !line.contains("skew ") && !line.contains("SERVER_PID"))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void everySettingIsInTheTable() throws IOException {
    String guide = Files.readString(SETTINGS_PAGE);
    int begin = guide.contains(TABLE) ? guide.indexOf(TABLE) : guide.length();
    String written = guide.substring(0, begin) + TABLE + rows();
    ExpectedText.assertFile(SETTINGS_PAGE, written);
  }

  /** One row per key, with the comment above it; each dispatcher gets a single row. */
  private static String rows() throws IOException {
    StringBuilder rows = new StringBuilder();
    Deque<String> sections = new ArrayDeque<>();
    String comment = "";
    List<String> lines = Files.readAllLines(SETTINGS).stream().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.startsWith("#")) {
        comment += line.substring(1);
        continue;
      }
      if (line.endsWith("{")) {
        sections.addLast(line.substring(0, line.length() - 1).strip());
        if (line.contains("-dispatcher")) {
          rows.append(row(String.join(".", sections), "", "", comment));
        }
      } else if (line.equals("}")) {
        sections.removeLast();
      } else if (line.contains(" = ") && !String.join(".", sections).contains("-dispatcher")) {
        String[] parts = line.split(" = ", 2);
        if (!parts[1].startsWith("${?")) {
          String next = i + 1 < lines.size() ? lines.get(i + 1) : "";
          MatchResult variable =
              Pattern.compile(".* = \\$\\{\\?(\\w+)}")
                  .matcher(next)
                  .results()
                  .findFirst()
                  .orElse(null);
          rows.append(
              row(
                  String.join(".", sections) + "." + parts[0],
                  "`" + parts[1] + "`",
                  variable == null ? "" : "`" + variable.group(1) + "`",
                  comment));
        }
      }
      comment = "";
    }
    return rows.toString();
  }

  private static String row(String key, String value, String variable, String comment) {
    return "| `%s` | %s | %s | %s |\n".formatted(key, value, variable, comment.strip());
  }
}
