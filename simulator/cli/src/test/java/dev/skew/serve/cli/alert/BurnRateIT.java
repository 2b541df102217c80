package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A burn-rate alert fires after threshold / error ratio x window, given enough history. */
class BurnRateIT {

  private static final String RUN = "run tenth.yaml --alerts --rules burn.rules.yml";
  private static final double FAULT_SECONDS = 120;
  private static final double FAST_SECONDS = 0.0144 / 0.1 * 3600;
  private static final double SLOW_SECONDS = 0.006 / 0.1 * 6 * 3600;

  private final TuneFixture skew;

  BurnRateIT(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  /** The first time of the form m:ss that a pattern captures, in seconds. */
  private static double seconds(String pattern, String text) {
    Matcher time =
        Pattern.compile(pattern.replace("TIME", "(?:(\\d+):)?(\\d+):(\\d\\d)")).matcher(text);
    assertThat(time.find()).as(text).isTrue();
    int hours = time.group(1) == null ? 0 : Integer.parseInt(time.group(1));
    return hours * 3600.0 + Integer.parseInt(time.group(2)) * 60 + Integer.parseInt(time.group(3));
  }

  private static void assertDetection(double seconds, double expected) {
    assertThat(seconds).isBetween(0.9 * expected, 1.1 * expected + 15 + 30);
  }

  private static double delay(String alert, Answer answer) {
    return seconds("(?m)^ +TIME.* page +" + alert, answer.out()) - FAULT_SECONDS;
  }

  @Test
  void aRunWithHistoryFiresInTime() throws IOException {
    Answer answer = skew.run(RUN + " --history 6h");

    assertDetection(delay("FastBurn", answer), FAST_SECONDS);
    assertDetection(delay("SlowBurn", answer), SLOW_SECONDS);
    assertThat(answer.err()).doesNotContain("warning");
  }

  @Test
  void aRunWithoutEnoughHistoryWarns() throws IOException {
    assertThat(skew.run(RUN + " --until 3m").err())
        .contains("SlowBurn (6h), FastBurn (1h) look back further than the 2m", "--history 6h");
    assertThat(skew.run(RUN + " --until 3m --history 1h").err())
        .contains("SlowBurn (6h) looks back");
  }

  @Test
  void aShortWindowCausesNoWarning() throws IOException {
    skew.rules("r.yml", "alert: Down, expr: 'max_over_time(up[5m]) == 0'");

    assertThat(skew.run("run tenth.yaml --alerts --rules r.yml --until 1m").err())
        .doesNotContain("history");
  }

  @ParameterizedTest
  @ValueSource(strings = {"31d", "soon", "-1h"})
  void anInvalidLengthIsRejected(String length) throws IOException {
    assertThat(skew.run(RUN + " --history=" + length).err()).contains("from 0s to 30d");
  }

  @Test
  void aRecordingKeepsTheOption() throws IOException {
    String recording = skew.directory().resolve("run.jsonl").toString();
    skew.run("run tenth.yaml --until 1m --history 6h --record " + recording);

    assertThat(skew.run("query --recording " + recording + " min(count_over_time(up[5h]))").out())
        .contains("1200");
  }

  @Test
  void aTuningAddsTheHistory() throws IOException {
    JsonNode tuning =
        skew.json("tune burn.rules.yml --scenario tenth.yaml --seeds 1..2 --routine off");

    assertThat(tuning.path("notes").toString())
        .contains("6h of healthy history, added for SlowBurn (6h), FastBurn (1h)");
    assertThat(tuning.path("rules").findValuesAsText("verdict")).containsOnly("detects");
    assertDetection(medianDelay(tuning, 0), FAST_SECONDS);
    assertDetection(medianDelay(tuning, 1), SLOW_SECONDS);
  }

  private static double medianDelay(JsonNode tuning, int rule) {
    return tuning.path("rules").get(rule).findPath("p50").asDouble();
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({"100%, 51.84", "10%, 518.4", "1%, 12960"})
  void recordedRatiosFireInTime(String share, double expected) throws IOException {
    skew.write(
        "long.yaml",
        skew.read("tenth.yaml")
                .replace("10%", share)
                .replace("30m", (long) (expected * 1.2 + 300) + "s")
            + "history: 30d\n");

    Answer answer = skew.run("run long.yaml --alerts --rules multiwindow.rules.yml");

    assertDetection(delay("BudgetBurn", answer), expected);
  }
}
