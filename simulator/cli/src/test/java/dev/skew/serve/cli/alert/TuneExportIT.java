package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.oracle.RealTools;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which rules the exported tests of a history load. */
class TuneExportIT {
  private static final String RULES =
      "groups: [{name: press, rules: [{alert: Queue, expr: sheets > 100, for: 1m, labels: {severity: page}}]}]";
  private static final int DAY_MINUTES = 1440;

  private Path directory;

  @BeforeEach
  void useDirectory(@TempDir Path temporary) {
    directory = temporary;
  }

  @Test
  void testsOfWrittenRulesFailOnTheOldOnes() throws IOException {
    Path written = directory.resolve("tuned.yml");
    tune(RULES, "--accept-guesses", "--write=" + written);
    assertThat(runTests().out()).contains("3 checks, 0 failures");

    Files.writeString(written, RULES);

    assertThat(runTests().out()).contains("near miss", "1 failure");
  }

  @Test
  void aWrappedFileIsTestedThroughACopy() throws Exception {
    RealTools.require("promtool");

    Terminal.Answer answer =
        tune(
            "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: press}\nspec:\n  "
                + RULES);

    assertThat(answer.err()).contains("the tests load a copy");
    RealTools.promtool("test", "rules", testFile());
  }

  @Test
  void testsSeeAnEditOfAPlainFileBesideAWrappedOne() throws IOException {
    Path wrapped =
        Files.writeString(
            directory.resolve("operator.yaml"),
            "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: press}\nspec:\n  "
                + RULES.replace("Queue", "Wrapped"));
    tune(RULES, wrapped.toString());
    assertThat(runTests().out()).contains(" 0 failures");

    Files.writeString(directory.resolve("rules.yml"), RULES.replace("100", "1000"));

    assertThat(runTests().exitCode()).isEqualTo(1);
  }

  private Terminal.Answer tune(String rules, String... options) throws IOException {
    String history =
        IntStream.range(0, 4 * DAY_MINUTES)
            .mapToObj(minute -> "sheets %d %d\n".formatted(sheets(minute), 60 * minute))
            .collect(Collectors.joining("", "", "# EOF\n"));
    Stream<String> arguments =
        Stream.of(
            "tune",
            Files.writeString(directory.resolve("rules.yml"), rules).toString(),
            "--openmetrics=" + Files.writeString(directory.resolve("history.om"), history),
            "--exclude=1970-01-01T14:00..1970-01-01T15:00",
            "--exclude=1970-01-04T14:00..1970-01-04T15:00",
            "--export=" + testFile().getParent());
    return Terminal.real()
        .type(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
  }

  /** An incident at 14:00 on every third day, and an hour of noise every six hours. */
  private static int sheets(int minute) {
    int hour = minute / 60;
    if (hour % 72 == 14) {
      return 900;
    }
    return hour % 6 == 5 ? 130 : 20;
  }

  private Terminal.Answer runTests() {
    return Terminal.real().type("test-rules", testFile().toString());
  }

  private Path testFile() {
    return directory.resolve("tests/Queue.history.tests.yml");
  }
}
