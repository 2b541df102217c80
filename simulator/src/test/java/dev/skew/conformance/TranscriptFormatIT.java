package dev.skew.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.shell.ShellAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranscriptFormatIT {

  @SuppressWarnings("NullAway.Init")
  @TempDir
  Path directory;

  @Test
  void aCommandYieldsItsExitCodeAndTheSelectedOutput() throws IOException {
    Probe probe = probe("$ status\n? fields State\n? match ERROR \\d+");

    ShellAnswer answer = new ShellAnswer("   State:  Yes\nStates: 2\n", "ERROR 13 (HY000)\n", 1);

    assertThat(probe.facts(answer)).containsExactly("exit 1", "State: Yes", "ERROR 13");
  }

  @Test
  void outputIsMaskedBeforeItIsSorted() throws IOException {
    Files.writeString(directory.resolve("masks"), "# Suffixes.\n* (?<=-)\\w+");

    List<String> facts = probe("$ pods\n? sorted").facts(ShellAnswer.of("a-x 2\na-y 1\na-z 1"));

    assertThat(facts).containsExactly("exit 0", "a-* 1", "a-* 1", "a-* 2");
  }

  @Test
  void seriesAgreeWithinTheirToleranceButOnlyWithTheSameLabels() throws IOException {
    Probe probe = probe("series lag\n? within 5");

    List<String> facts = probe.facts(ShellAnswer.of("lag{instance=\"a:9104\"} => 60.25001"));

    assertThat(facts).containsExactly("{instance=\"a\"} 60.25");
    assertThat(probe.agree(List.of("{instance=\"a\"} 56"), facts)).isTrue();
    assertThat(probe.agree(List.of("{instance=\"a\"} 55"), facts)).isFalse();
    assertThat(probe.agree(List.of("{instance=\"b\"} 60"), facts)).isFalse();
    assertThat(probe.agree(List.of(Step.NONE), facts)).isFalse();
  }

  @Test
  void aFailedQueryIsNotAnEmptyResult() throws IOException {
    Probe probe = probe("series up{");

    assertThatThrownBy(() -> probe.facts(ShellAnswer.failure(1, "parse error")))
        .hasMessageContaining("parse error");
  }

  @Test
  void alertsAreListedOnceByOriginAndName() throws IOException {
    ShellAnswer answer =
        ShellAnswer.of(
            """
            ALERTS{alertname="Down", instance="a:1", origin="public", severity="page"} => 1
            ALERTS{alertname="Down", instance="a:1", origin="public", severity="warn"} => 1
            ALERTS{alertname="Slow", instance="b:1", origin="built-in"} => 1
            """);

    assertThat(probe("alerts").facts(answer)).containsExactly("built-in Slow b", "public Down a");
    assertThat(probe("alerts\n? by name\n? except Slow").facts(answer))
        .containsExactly("public Down");
  }

  @Test
  void aStepThatWasNeverRecordedIsAMismatch() throws IOException {
    Transcript transcript = read("$ true");

    assertThat(transcript.mismatches(Step::recorded, List.of(List.of("exit 0"))))
        .singleElement()
        .asString()
        .contains("case.txt:2: $ true");
  }

  @Test
  void recordingNamesTheInstalledVersions(@TempDir Path rig) throws Exception {
    Files.writeString(
        rig.resolve("programs"),
        """
        MySQL: echo /opt/mysql-8.0/bin/mysqld Ver 8.0.40 for Linux
        Kubernetes: echo Kubernetes v1.34.3
        """);
    Transcript transcript = read("programs MySQL 8.0.33\n$ a");

    List<String> lines =
        transcript.withRecorded(new Rig(rig).programs(rig), List.of(List.of("exit 0")));

    assertThat(transcript.programs()).isEqualTo("MySQL 8.0.33");
    assertThat(lines).endsWith("programs MySQL 8.0.40, Kubernetes 1.34.3", "$ a", "= exit 0");
  }

  @Test
  void recordingReplacesOnlyFactsThatChanged() throws IOException {
    Transcript transcript =
        read("$ a\n> b\n= exit 0\n\n# Note.\nseries c\n? within 2\n= {} 1\ndiffers d\n! none\n$ e");

    List<String> lines =
        transcript.withRecorded(
            "etcd 3.4.23", List.of(List.of("exit 1"), List.of("{} 2"), List.of("exit 3")));

    assertThat(String.join("\n", lines))
        .endsWith(
            "$ a\n> b\n= exit 1\n\n# Note.\nseries c\n? within 2\n= {} 1\ndiffers d\n! none\n$ e\n"
                + "= exit 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sleep 5 | :2: expected $",
        "$ a;? columns | :3: expected output, sorted, fields or match",
        "series up;? output | :3: expected $",
        "$ a;= exit 0;differs why;! exit 0 | :5: \"differs\" needs",
        "run README.md#no-such-section | :2: README.md#no-such-section has no commands",
        "run scenarios/runbooks/no-leader.yml#99 | :2: the runbook has no command in step 99"
      })
  void errorsNameTheirLine(String lines, String message) {
    assertThatThrownBy(() -> read(lines.replace(';', '\n'))).hasMessageContaining(message);
  }

  private Probe probe(String step) throws IOException {
    return read(step).steps().get(0).probe();
  }

  private Transcript read(String steps) throws IOException {
    return TranscriptReader.read(
        Files.writeString(directory.resolve("case.txt"), "scenario a.yaml\n" + steps));
  }
}
