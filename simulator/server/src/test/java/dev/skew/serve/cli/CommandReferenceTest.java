package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/cli.md matches the commands' help; {@code -Dupdate=true} regenerates it. */
class CommandReferenceTest {

  private static final Path DOCUMENT = Checkout.path("docs/reference/cli.md");

  private static final String HEAD =
      """
      # Commands

      The `--help` output of every command. For the scenario format, see
      [scenarios/README.md](../../scenarios/README.md); for fault commands, see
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
          "run",
          "list",
          "show",
          "init",
          "check",
          "replay",
          "fork",
          "learn",
          "train",
          "connect",
          "drill",
          "score",
          "mcp",
          "search",
          "serve",
          "people",
          "backup",
          "restore",
          "chaos",
          "audit",
          "tune",
          "backtest",
          "import",
          "debt",
          "maturity",
          "fidelity",
          "query",
          "sql",
          "shell",
          "dashboard",
          "test-rules",
          "promql-test",
          "generate-completion");

  @Test
  void documentMatchesTheHelpOutput() throws IOException {
    if (Boolean.getBoolean("update")) {
      Files.writeString(DOCUMENT, generate());
    }

    assertThat(Files.readString(DOCUMENT)).isEqualTo(generate());
  }

  @Test
  void noCommandIsLeftOut() {
    String overview = help("--help");
    Stream<String> listed =
        overview
            .lines()
            .filter(line -> line.matches("  [a-z].*"))
            .map(line -> line.strip().split(" ", 2)[0]);

    assertThat(listed).containsExactlyInAnyOrderElementsOf(withHelp());
  }

  @Test
  void theOverviewGroupsCommandsByJob() {
    assertThat(help("--help"))
        .doesNotContain("Commands:")
        .containsPattern("Describe your system:\\R  init ")
        .containsPattern("Validate alerts:\\R  audit .*\\R  tune .*\\R  backtest ")
        .containsSubsequence("Train on-call engineers:", "  connect ", "Run a server:", "  serve ");
    assertThat(help("help")).isEqualTo(help("--help"));
    assertThat(help("run", "--help")).doesNotContain("Validate alerts:");
  }

  private static List<String> withHelp() {
    return Stream.concat(COMMANDS.stream(), Stream.of("help")).toList();
  }

  private static String generate() {
    StringBuilder page = new StringBuilder(HEAD);
    append(page, "skew", help("--help"));
    for (String command : COMMANDS) {
      append(page, "skew " + command, help(command, "--help"));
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
