package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports the history of a workload on etcd, and of a service that uses MySQL. */
class ClientHistoryIT {

  private static final String TWO_STORES =
      """
      name: two-stores
      duration: 20s
      topology:
        nodes: [{ role: etcd, count: 3 }, { role: mysql, count: 2 }, { role: service, service: web }]
      services:
        graph: [{ name: web }]
        edges: [{ from: web, to: mysql, timeout: 1s }]
      workloads:
        - { name: config, target: consensus, open: { rate: 20/s, sessions: 2 }, mix: { linearizable: 1, write: 1 } }
        - { name: users, target: services, open: { rate: 20/s }, mix: { read: 1, write: 1 } }
      timeline:
        - { at: 5s, for: 3s, fault: chaos node pause --nodes web-0 }
        - { at: 10s, fault: chaos network partition --nodes etcd-0 }
      """;

  private static final Pattern OPERATION =
      Pattern.compile(
          "\\{:index (?<index>\\d+), :time (?<time>\\d+), :type :(?<type>\\w+),"
              + " :process (?<process>[:\\w]+), .*}");

  private final Path scenario;
  private final Path history;

  ClientHistoryIT(@TempDir Path directory) throws IOException {
    scenario = Files.writeString(directory.resolve("scenario.yaml"), TWO_STORES);
    history = directory.resolve("history.edn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"6", "7"})
  void theHistoryHasEveryStoreAndFaultAndChangesNoHash(String model) throws IOException {
    Answer plain = run("--model", model);
    Answer exported = run("--model", model, "--client-history", history.toString());

    assertThat(hashOf(exported)).isEqualTo(hashOf(plain));
    assertThat(exported.err()).doesNotContain("client history");
    assertThat(Files.readString(history))
        .contains(":f :write, :value [\"consensus:key-")
        .containsPattern(":f :write, :value \\[\"replicas:app/.*:client \"web-0\"")
        .containsPattern(":type :info, :process \\d+, .*:error \"client timed out\"")
        .containsPattern(":type :info, :process \\d+, .*:error \"run ended\"")
        .containsPattern(":process :nemesis, :f :start, .*partition.*:nodes #\\{\"etcd-0\"}")
        .containsPattern(":process :nemesis, :f :stop, .*pause")
        .doesNotContain(":system \"services\"");
    assertWellFormed(Files.readAllLines(history));
  }

  @Test
  void aRunWithoutADataStoreWarnsThatItsHistoryIsEmpty() throws IOException {
    Files.writeString(
        scenario,
        """
        name: no-store
        duration: 5s
        topology: { nodes: [{ role: service, service: web }] }
        services: { graph: [{ name: web }] }
        workloads: [{ name: users, target: services, open: { rate: 5/s } }]
        """);

    Answer answer = run("--client-history", history.toString());

    assertThat(answer.unwrapped().err()).contains("the client history has no operations");
    assertThat(history).isEmptyFile();
  }

  @Test
  void aSweepHasNoSingleHistory() {
    Answer answer = run("--seeds", "1..2", "--client-history", history.toString());

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("--client-history requires a single run");
  }

  private Answer run(String... options) {
    List<String> arguments = new ArrayList<>(List.of("run", scenario.toString()));
    arguments.addAll(List.of(options));
    return new Terminal(new Simulation()).type(arguments.toArray(String[]::new));
  }

  private static String hashOf(Answer answer) {
    return answer.out().lines().filter(each -> each.contains("trace hash")).findAny().orElseThrow();
  }

  /** Asserts what Jepsen's tools assume of a history. */
  private static void assertWellFormed(List<String> lines) {
    Set<String> busy = new HashSet<>();
    Set<String> retired = new HashSet<>();
    List<Long> times = new ArrayList<>();
    for (String text : lines) {
      Matcher line = OPERATION.matcher(text);
      assertThat(line.matches()).as(text).isTrue();
      assertThat(Integer.parseInt(line.group("index"))).isEqualTo(times.size());
      times.add(Long.parseLong(line.group("time")));
      String process = line.group("process");
      if (!process.startsWith(":")) {
        boolean isInvocation = line.group("type").equals("invoke");
        assertThat(retired).as(text).doesNotContain(process);
        assertThat(isInvocation ? busy.add(process) : busy.remove(process)).as(text).isTrue();
        if (line.group("type").equals("info")) {
          retired.add(process);
        }
      }
    }
    assertThat(times).isSorted();
    assertThat(busy).isEmpty();
  }
}
