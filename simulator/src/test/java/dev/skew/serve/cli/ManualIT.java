package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.oracle.RealTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pastes the {@code sh} blocks of each page into a shell, in an empty directory with the packaged
 * program. A {@code text} block right after one must be part of the output. {@code
 * -Dskew.pages=REGEX} selects pages.
 */
@Tag("soak")
class ManualIT {
  private static final Pattern COMMANDS =
      Pattern.compile("(?ms)^```sh\n(.*?)^```\n(?:\n```text\n(.*?)^```)?");

  private static final Pattern TEXT = Pattern.compile("(?ms)^```text\n(.*?)^```");

  private static final String DEFAULT_PORT = "8321";

  /** These need a second terminal, root, other servers or a checkout, or have a test below. */
  private static final Set<String> EXCLUDED =
      Set.of(
          "cluster.md",
          "extending.md",
          "guides/host-for-a-team.md",
          "guides/http-control.md",
          "guides/own-monitoring.md",
          "guides/tune-on-faults.md",
          "hosting.md",
          "http.md",
          "install.md",
          "own-tools.md",
          "people.md",
          "sizing.md");

  @SuppressWarnings("NullAway.Init")
  private static Installation installation;

  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void unpack(@TempDir Path target) throws Exception {
    installation = Installation.unpackInto(target);
    // Otherwise each of the first pages would create the startup caches.
    installation.bash(target, "skew list; ! skew serve --port invalid");
  }

  static List<String> pages() throws IOException {
    Path docs = installation.home().resolve("docs");
    try (Stream<Path> files = Files.walk(docs)) {
      return files
          .map(file -> docs.relativize(file).toString())
          .filter(page -> page.endsWith(".md") && !EXCLUDED.contains(page))
          .filter(Pattern.compile(System.getProperty("skew.pages", "")).asPredicate())
          .filter(page -> !blocks(page).isEmpty())
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  @Execution(ExecutionMode.CONCURRENT)
  void aPageWorksAsPasted(String page) throws Exception {
    paste(page);
  }

  /** This guide explains one report in several excerpts, with prose between them. */
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void theTuningGuideQuotesItsReports() throws Exception {
    String page = "guides/tune-on-faults.md";

    String output = paste(page);

    assertThat(TEXT.matcher(read(page)).results().map(block -> block.group(1)))
        .isNotEmpty()
        .allSatisfy(excerpt -> assertQuotes(page, excerpt, output));
  }

  @Test
  @ResourceLock(DEFAULT_PORT)
  void theHttpGuideWorksAsPasted() throws Exception {
    paste("guides/http-control.md");
  }

  @Test
  @ResourceLock(DEFAULT_PORT)
  void theMonitoringGuideFiresAnAlertInARealPrometheus() throws Exception {
    RealTools.require("prometheus", "promtool");
    paste("guides/own-monitoring.md");
  }

  @Test
  @ResourceLock(DEFAULT_PORT)
  void hostingGuideRestoresPeopleAndConfiguresPrometheus() throws Exception {
    assertThat(paste("guides/host-for-a-team.md"))
        .contains("skew_journal_writable 1")
        .containsPattern("(?s)Restored .*trainee@example.org +trainee +\\w{8}");
    assertThat(directory.resolve("skew.conf")).content().contains("server_name skew.example.org;");
    assertThat(installation.bash(directory, "stat -c %a skew.env skew.token skew-data"))
        .isEqualTo("600\n600\n700\n");
    RealTools.require("promtool");
    RealTools.promtool("check", "config", directory.resolve("prometheus.yml"));
  }

  private String paste(String page) throws Exception {
    List<MatchResult> blocks = blocks(page);
    String script =
        blocks.stream()
            .map(block -> block.group(1))
            .collect(Collectors.joining())
            .replaceAll("(?m)# exits (\\d)$", "&& exit 99 || test \\$? = $1");
    assertThat(script).contains("skew ").doesNotContainPattern("(?m)^umask");

    String output = installation.bash(directory, script);

    assertThat(output).isNotBlank().doesNotContain("internal error", "skew: the clock is paused");
    for (MatchResult block : blocks) {
      if (block.group(2) != null) {
        assertQuotes(page, block.group(2), output);
      }
    }
    return output;
  }

  private static void assertQuotes(String page, String excerpt, String output) {
    // Three dots stand for what the page leaves out.
    List<String> parts = List.of(squeeze(excerpt).split(" ?\\.\\.\\. ?"));
    assertThat(squeeze(output)).as(page).containsSubsequence(parts);
  }

  /** None if the page's blocks are for the simulated shell or for Maven. */
  private static List<MatchResult> blocks(String page) {
    List<MatchResult> blocks = COMMANDS.matcher(read(page)).results().toList();
    return blocks.stream().anyMatch(each -> each.group(1).matches("(?ms).*^skew .*"))
        ? blocks
        : List.of();
  }

  private static String read(String page) {
    try {
      return Files.readString(installation.home().resolve("docs").resolve(page));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String squeeze(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
