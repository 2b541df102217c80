package dev.skew.serve.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.FakeRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryCommandTest {

  private static final String DUMP =
      """
      # TYPE up gauge
      up{job="a"} 1 1793577600
      up{job="a"} 0 1793577615.5
      up{job="long name"} 1 1793577600
      # EOF
      """;

  @TempDir Path directory = Path.of("");

  private final Terminal terminal = new Terminal(new FakeRunner());
  private String dump = "";

  @BeforeEach
  void writeDump() throws IOException {
    dump = Files.writeString(directory.resolve("a.om"), DUMP).toString();
  }

  @Test
  void evaluationTimeDefaultsToTheLastSample() {
    Answer last = terminal.type("query", "up", "--openmetrics", dump);
    Answer first = terminal.type("query", "sum(up)", "--openmetrics", dump, "--time=1793577600");
    Answer before =
        terminal.type("query", "up", "--openmetrics", dump, "--time=2026-11-01T23:00:00+01:00");

    assertThat(last.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(last.out()).isEqualTo("up{job=\"a\"}          0\nup{job=\"long name\"}  1\n");
    assertThat(first.out()).isEqualTo("{}  2\n");
    assertThat(before.out()).isEqualTo("no series\n");
  }

  @Test
  void rangeQueryListsSamplesWithTimestamps() {
    Answer result =
        terminal.type("query", "up{job='a'} + 0.5", "--openmetrics", dump, "--step", "15.5s");

    assertThat(result.out())
        .isEqualTo(
            """
            {job="a"}
              2026-11-02T00:00:00Z  1.5
              2026-11-02T00:00:15.500Z  0.5
            """);
  }

  @Test
  void jsonMatchesThePrometheusDataField() {
    String[] json = {"--openmetrics", dump, "--format=json"};

    assertThat(query("up == 0", json))
        .isEqualTo(
            "{\"resultType\":\"vector\",\"result\":[{\"metric\":{\"__name__\":\"up\",\"job\":\"a\"},\"value\":[1793577615.500,\"0\"]}]}\n");
    assertThat(query("1 / 0", json))
        .isEqualTo("{\"resultType\":\"scalar\",\"result\":[1793577615.500,\"+Inf\"]}\n");
    assertThat(query("up{job='a'}[1m]", json))
        .contains("\"resultType\":\"matrix\"")
        .contains("\"values\":[[1793577600,\"1\"],[1793577615.500,\"0\"]]");
  }

  @Test
  void printsOneLinePerExpressionInAFile() throws IOException {
    Path file = Files.writeString(directory.resolve("a.txt"), "1\n\nsum(\nup + on() up\n2\n");

    Answer result =
        terminal.type(
            "query", "--expressions", file.toString(), "--openmetrics", dump, "--format=json");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.out().lines())
        .hasSize(4)
        .satisfiesExactly(
            one -> assertThat(one).contains("\"1\""),
            bad -> assertThat(bad).startsWith("{\"errorType\":\"bad_data\",\"error\":\"1:5: parse"),
            many -> assertThat(many).startsWith("{\"errorType\":\"execution\""),
            two -> assertThat(two).contains("\"2\""));
    assertThat(result.err()).contains("sum(: 1:5: parse error: unclosed left parenthesis");
  }

  @Test
  void invalidInputIsReported() throws IOException {
    Path broken = Files.writeString(directory.resolve("b.om"), "up\n");

    assertThat(terminal.type("query", "up", "--openmetrics", broken.toString()).err())
        .contains("b.om:1:3: expected a space and a value after the series")
        .contains("b.om:2:1: the last line must be # EOF");
    assertThat(terminal.type("query", "up", "--openmetrics", "nowhere.om").err())
        .contains("nowhere.om: no such file");
    assertThat(terminal.type("query", "up").err()).contains("no data source");
    assertThat(terminal.type("query", "--openmetrics", dump).err())
        .contains("specify either an expression");
    assertThat(terminal.type("query", "up", "--openmetrics", dump, "--time", "noon").err())
        .contains("'noon' is not a valid time");
    assertThat(terminal.type("query", "up", "--openmetrics", dump, "--end", "5").err())
        .contains("--start and --end require --step");
  }

  private String query(String expression, String... options) {
    String[] arguments = new String[options.length + 2];
    arguments[0] = "query";
    arguments[1] = expression;
    System.arraycopy(options, 0, arguments, 2, options.length);
    return terminal.type(arguments).out();
  }
}
