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
 * -Dskew.pages=REGEX} selects pages. Commands that cannot run here belong in {@code bash} blocks.
 */
@Tag("soak")
class ManualIT {
  private static final Pattern COMMANDS =
      Pattern.compile("(?ms)^```sh\n(.*?)^```\n(?:\n```text\n(.*?)^```)?");

  private static final Pattern TEXT = Pattern.compile("(?ms)^```text\n(.*?)^```");

  private static final String DEFAULT_PORT = "8321";

  private static final String TUNING = "alerts/tuning.md";

  private static final String HOSTING = "server/hosting.md";

  /** Its commands need a second terminal. */
  private static final String OWN_TOOLS = "training/own-tools.md";

  @SuppressWarnings("NullAway.Init")
  private static Installation installation;

  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void unpack(@TempDir Path target) throws Exception {
    installation = Installation.unpackInto(target);
    // Otherwise each of the first pages would create the startup caches.
    installation.bash(target, "skew list; ! skew serve --port invalid");
  }

  static List<String> pagesWithoutServer() throws IOException {
    return pages().stream().filter(page -> !startsServer(page)).toList();
  }

  static List<String> pagesWithServer() throws IOException {
    return pages().stream().filter(ManualIT::startsServer).toList();
  }

  private static boolean startsServer(String page) {
    return blocks(page).stream().anyMatch(block -> block.group(1).contains("skew serve"));
  }

  /** All pages with commands that can be pasted, except those that have their own test. */
  private static List<String> pages() throws IOException {
    Path docs = installation.home().resolve("docs");
    try (Stream<Path> files = Files.walk(docs)) {
      return files
          .map(file -> docs.relativize(file).toString())
          .filter(page -> page.endsWith(".md"))
          .filter(page -> !Set.of(TUNING, HOSTING, OWN_TOOLS).contains(page))
          .filter(Pattern.compile(System.getProperty("skew.pages", "")).asPredicate())
          .filter(page -> !blocks(page).isEmpty())
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("pagesWithoutServer")
  @Execution(ExecutionMode.CONCURRENT)
  void aPageWorksAsPasted(String page) throws Exception {
    paste(page);
  }

  /** This guide explains one report in several excerpts, with prose between them. */
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void theTuningGuideQuotesItsReports() throws Exception {
    String output = paste(TUNING);

    assertThat(TEXT.matcher(read(TUNING)).results().map(block -> block.group(1)))
        .isNotEmpty()
        .allSatisfy(excerpt -> assertQuotes(TUNING, excerpt, output));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("pagesWithServer")
  @ResourceLock(DEFAULT_PORT)
  void aPageThatStartsAServerWorksAsPasted(String page) throws Exception {
    for (String tool : List.of("prometheus", "promtool")) {
      if (read(page).contains("\n" + tool + " ")) {
        RealTools.require(tool);
      }
    }
    paste(page);
  }

  @Test
  @ResourceLock(DEFAULT_PORT)
  void hostingGuideRestoresPeopleAndConfiguresPrometheus() throws Exception {
    assertThat(paste(HOSTING))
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
