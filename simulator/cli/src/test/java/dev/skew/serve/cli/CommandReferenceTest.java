package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** docs/reference/cli.md matches the commands' help; {@code .ci/update} regenerates it. */
class CommandReferenceTest {

  private static final int SCREEN_LINES = 40;

  private static final Path DOCUMENT = Checkout.path("docs/reference/cli.md");

  private static final String HEAD =
      """
      # Commands

      The `--help-all` output of every command. For the scenario format, see
      [Scenarios](../simulation/scenarios.md); for fault commands, see
      [faults.md](faults.md).

      `--model N` selects the version of the simulation model and overrides the scenario's `model`
      key. A recording or an existing sandbox has its own model and does not accept the option.

      `query`, `sql`, `dashboard`, `fork`, `drill`, `shell` and `import` compare a recording's
      checkpoints as far as they simulate it. If the replay diverges, they print their answer, report
      the first differing checkpoint on standard error and exit with code 1. With `--server`, a
      diverged sandbox causes a warning on standard error, and `fork` also exits with code 1.
      """;

  private static final List<String> COMMANDS =
      List.of(
          "audit",
          "tune",
          "init",
          "learn",
          "train",
          "import",
          "serve",
          "run",
          "check",
          "list",
          "backtest",
          "test-rules",
          "search",
          "connect",
          "drill",
          "score",
          "mcp",
          "show",
          "shell",
          "query",
          "sql",
          "dashboard",
          "fork",
          "replay",
          "chaos",
          "scrape-config",
          "people",
          "backup",
          "restore",
          "debt",
          "maturity",
          "fidelity",
          "promql-test",
          "generate-completion");

  @Test
  void documentMatchesTheHelpOutput() throws IOException {
    ExpectedText.assertFile(DOCUMENT, generate());
  }

  @Test
  void noCommandIsLeftOut() {
    String overview = help("--help-all");
    Stream<String> listed =
        overview
            .lines()
            .filter(line -> line.matches("  (?!skew )[a-z].*"))
            .map(line -> line.strip().split(" ", 2)[0]);

    assertThat(listed).containsExactlyInAnyOrderElementsOf(withHelp());
  }

  @Test
  void theOverviewStartsWithTheJobs() {
    assertThat(help("--help-all"))
        .startsWith("Skew is a deterministic simulation")
        .containsSubsequence(
            "Validate alerts:",
            "Train on-call engineers:",
            "Replay an incident:",
            "Control over HTTP:",
            "Everyday commands:",
            "  backtest ");
    assertThat(help("help")).isEqualTo(help("--help"));
    assertThat(help("run", "--help")).doesNotContain("Validate alerts:");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpStartsWithOneLineOfPurposeAndAnExample(String command) {
    assertThat(help(command, "--help"))
        .containsPattern("\\A.+\\.\n\nExamples?:\n(  .+\n)+  skew " + command);
  }

  @ParameterizedTest
  @MethodSource("withHelp")
  void everyExampleParses(String command) {
    String opening = help(command, "--help").split("\nUsage:", 2)[0];
    List<String> examples = opening.lines().filter(line -> line.startsWith("  skew ")).toList();

    assertThat(examples)
        .isNotEmpty()
        .allSatisfy(line -> new Terminal(new FakeRunner()).parse(arguments(line)));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyOptionOfALongListIsInOneGroup(String command) {
    String help = help(command, "--help-all");
    int ungrouped = help.indexOf("General options:");

    assertThat(ownOptions(help)).doesNotHaveDuplicates();
    if (ungrouped < 0) {
      assertThat(ownOptions(help))
          .as("options without any @OptionGroup")
          .hasSizeLessThanOrEqualTo(8);
    } else {
      assertThat(ownOptions(help.substring(ungrouped))).as("options in no @OptionGroup").isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("withHelp")
  void helpFitsIn100Columns(String command) {
    String both = help(command, "--help") + help(command, "--help-all");

    assertThat(both.lines()).isNotEmpty().allMatch(line -> line.length() <= 100);
  }

  @ParameterizedTest
  @MethodSource("withHelp")
  void helpFitsOnOneScreenAndEndsWithTheWayToTheRest(String command) {
    List<String> lines = help(command, "--help").lines().toList();

    assertThat(lines.size())
        .as("lines of skew %s --help", command)
        .isLessThanOrEqualTo(SCREEN_LINES);
    assertThat(lines).last().asString().contains("--help-all");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpShowsTheEverydayOptionsOrElseAll(String command) {
    String full = help(command, "--help-all");
    String everyday =
        full.contains("General options:")
            ? full.split("Everyday options:", 2)[1].split("\n\n", 2)[0]
            : full;

    assertThat(ownOptions(help(command, "--help"))).isEqualTo(ownOptions(everyday));
  }

  /** The words after the program's name, up to a comment or a redirection. */
  private static String[] arguments(String line) {
    return Pattern.compile("'[^']*'|\\S+")
        .matcher(line.split(" [#>] ", 2)[0])
        .results()
        .skip(1)
        .map(word -> word.group().replace("'", ""))
        .toArray(String[]::new);
  }

  private static List<String> ownOptions(String help) {
    return help.lines()
        .filter(line -> line.startsWith("  -"))
        .map(line -> line.strip().split("[ ,]", 2)[0])
        .filter(name -> !List.of("-h", "-V", "--help-all", "--debug").contains(name))
        .toList();
  }

  private static List<String> commands() {
    return COMMANDS;
  }

  private static List<String> withHelp() {
    return Stream.concat(COMMANDS.stream(), Stream.of("help")).toList();
  }

  private static String generate() {
    StringBuilder page = new StringBuilder(HEAD);
    append(page, "skew", help("--help-all"));
    for (String command : COMMANDS) {
      append(page, "skew " + command, help(command, "--help-all"));
    }
    return page.toString();
  }

  private static void append(StringBuilder page, String title, String help) {
    page.append("\n## ").append(title).append("\n\n```text\n");
    help.lines().map(String::stripTrailing).forEach(line -> page.append(line).append('\n'));
    page.append("```\n");
  }

  private static String help(String... words) {
    return new Terminal(new FakeRunner()).type(words).out();
  }
}
