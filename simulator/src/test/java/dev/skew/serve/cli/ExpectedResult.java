package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The exit code and output that a command from the documentation must produce. */
record ExpectedResult(int exitCode, boolean soakOnly, List<Pattern> output) {

  static final Path FILE = Path.of("src/test/resources/documented-commands.txt");

  static Map<String, ExpectedResult> byCommand() throws IOException {
    Map<String, ExpectedResult> results = new LinkedHashMap<>();
    for (String block : Files.readString(FILE).split("\n\n", -1)) {
      if (!block.startsWith("#")) {
        List<String> lines = block.lines().toList();
        assertThat(lines).as("command, exit code and output in %s", FILE).hasSizeGreaterThan(2);
        results.put(lines.get(0), parse(lines.get(1), lines.subList(2, lines.size())));
      }
    }
    return results;
  }

  private static ExpectedResult parse(String exit, List<String> patterns) {
    assertThat(exit).as("exit code in %s", FILE).matches("exit \\d( soak)?");
    return new ExpectedResult(
        Integer.parseInt(exit.split(" ", -1)[1]),
        exit.endsWith(" soak"),
        patterns.stream().map(each -> Pattern.compile(each, Pattern.MULTILINE)).toList());
  }
}
