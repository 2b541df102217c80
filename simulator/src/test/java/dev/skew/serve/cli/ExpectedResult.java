package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The exit code and output that a command from the documentation must produce. */
record ExpectedResult(int exitCode, boolean soakOnly, List<Pattern> output, List<String> warnings) {

  static final Path DIRECTORY = Checkout.testResource("documented-commands");

  /** Starts a pattern for lines that are allowed on standard error. */
  private static final String WARNING = "warning: ";

  static Map<String, ExpectedResult> byCommand() throws IOException {
    Map<String, ExpectedResult> results = new LinkedHashMap<>();
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      for (Path file : files.sorted().toList()) {
        for (String block : Files.readString(file).strip().split("\n\n+", -1)) {
          if (!block.startsWith("#")) {
            List<String> lines = block.lines().toList();
            assertThat(lines).as("command, exit code and output in %s", file).hasSizeGreaterThan(2);
            results.merge(
                lines.get(0),
                parse(lines.get(1), lines.subList(2, lines.size())),
                ExpectedResult::and);
          }
        }
      }
    }
    return results;
  }

  private ExpectedResult and(ExpectedResult other) {
    assertThat(other.exitCode).as("exit code for %s", output).isEqualTo(exitCode);
    return new ExpectedResult(
        exitCode,
        soakOnly || other.soakOnly,
        Stream.concat(output.stream(), other.output.stream()).toList(),
        warnings);
  }

  private static ExpectedResult parse(String exit, List<String> patterns) {
    assertThat(exit).as("exit code in %s", DIRECTORY).matches("exit \\d( soak)?");
    return new ExpectedResult(
        Integer.parseInt(exit.split(" ", -1)[1]),
        exit.endsWith(" soak"),
        patterns.stream()
            .filter(each -> !each.startsWith(WARNING))
            .map(each -> Pattern.compile(each, Pattern.MULTILINE))
            .toList(),
        patterns.stream().filter(each -> each.startsWith(WARNING)).toList());
  }
}
