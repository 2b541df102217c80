package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryOptionsTest {
  private static final Path FILES = Checkout.path("simulator/cli/src/test/resources/history");
  private static final String CSV = "--history=" + FILES.resolve("grafana.csv");
  private static final String FIRING = "2024-06-03 00:04:00 to 2024-06-03 00:06:00";

  private final Path file;

  HistoryOptionsTest(@TempDir Path directory) {
    file = directory.resolve("export");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"grafana.csv", "query_range.json", "tsdb-dump.txt", "victoriametrics.jsonl"})
  void everyFormGivesOneFiring(String name) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      Files.copy(FILES.resolve(name), out);
    }

    assertThat(backtest("--openmetrics=" + FILES.resolve(name)).out())
        .contains("fired 1 time", FIRING);
    assertThat(backtest("--history=" + file).out()).contains("fired 1 time", FIRING);
  }

  @Test
  void mergesFilesAndWarnsWhereTheyDiffer() throws IOException {
    Files.writeString(
        file, "Time,press_waiting_sheets{job=\"press\"},web1\n2024-06-03 00:06,600,1\n");

    Terminal.Answer answer = backtest("--history=" + file, CSV);

    assertThat(answer.out()).contains("00:04:00 to 2024-06-03 00:07:00");
    assertThat(answer.err())
        .contains("several values for the same time", "web1, which may be legends", "read as UTC");
  }

  @Test
  void aSavedPartialResponseTestsNothing() throws IOException {
    Files.writeString(
        file,
        Files.readString(FILES.resolve("query_range.json"))
            .replace("\"data\"", "\"isPartial\":true,\"data\""));

    assertThat(backtest("--history=" + file).exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"press, true", "other, false"})
  void appliesTheZoneAndTheScope(String job, boolean isExcluded) throws IOException {
    String incident = "--incident=2024-06-03 00:02..2024-06-03 00:06 {job='" + job + "'}";

    JsonNode firing =
        new ObjectMapper()
            .readTree(backtest(CSV, "--zone=Europe/Paris", incident, "--format=json").out())
            .at("/rules/0/firings/0");

    assertThat(firing.get("from").asText()).isEqualTo("2024-06-02T22:04:00Z");
    assertThat(firing.path("excluded").asBoolean()).isEqualTo(isExcluded);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slack", "slack/inc-jam"})
  void theDaysOfASlackChannelAreOneIncident(String directory) {
    Terminal.Answer answer = backtest(CSV, "--incidents=" + FILES.resolve(directory));

    assertThat(answer.err())
        .containsOnlyOnce("read the incident")
        .contains("2024-06-02T23:50:00Z..2024-06-03T00:08:00Z # inc-jam");
    assertThat(answer.out()).contains("fired 1 time (1 in known incidents)");
  }

  @Test
  void readsIncidentsFromDocuments() {
    assertThat(backtest(CSV, "--incidents=" + FILES.resolve("incidents")).err())
        .contains(
            "2024-06-01T00:00:00Z to 2024-06-02T00:00:00Z is outside",
            "2024-06-03T00:02:00Z..2024-06-03T00:30:00Z # Paper jam",
            "2024-06-04T21:30:00Z..2024-06-04T22:15:00Z # No ink",
            "2024-06-05T08:00:00Z..2024-06-05T09:00:00Z # No paper",
            "2024-06-06T00:00:00Z..2024-06-06T01:00:00Z # Torn web",
            "2024-06-07T01:00:00Z..2024-06-07T02:00:00Z # Hot",
            "2024-06-08T01:00:00Z..2024-06-08T01:20:00Z # Cold",
            "annotations.json:3: a record without an end",
            "'Open' has no clear start and end");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Jam\nIt broke.",
        "offset_s,message\n0,Outage begins\n600,Recovered",
        "Time,Title\n2024-06-01 08:00,Outage\n2024-06-04 09:00,Errors\n2024-06-06 10:00,Site down"
      })
  void refusesADocumentWithoutAWindow(String text) throws IOException {
    Terminal.Answer answer = backtest(CSV, "--incidents=" + Files.writeString(file, text));

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(2);
    assertThat(answer.err()).contains("list the incident as FROM..TO");
  }

  private static Terminal.Answer backtest(String... options) {
    Stream<String> command = Stream.of("backtest", FILES.resolve("rules.yml").toString());
    return Terminal.real().type(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
