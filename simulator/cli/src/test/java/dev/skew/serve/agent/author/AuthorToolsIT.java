package dev.skew.serve.agent.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.training.exam.Refusal;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AuthorToolsIT {
  private final Author author = new Author();

  @Test
  void wordsFindTheBestFewAndAnExactNameItsHelp() throws Refusal {
    assertThat(author.call("find", "query", "expired certificates"))
        .contains(
            "chaos etcd expire-certificate --in",
            "consensus.certificateExpiry",
            "EtcdCertificateExpired")
        .hasSizeLessThan(5_000);
    assertThat(author.call("find", "query", "chaos node disk"))
        .isEqualTo(FaultGrammar.help("node disk").strip() + "\n");
    assertThat(author.call("find", "query", "chaos network")).contains("chaos network heal");
    assertThat(author.call("find", "query", "services.edges[web:mysql].retry"))
        .contains("\n  attempts (integer");
    assertThat(author.call("find", "query", "request-success")).contains("percentage");
    assertThat(author.call("find", "query", "quorum-lost")).contains("fields node, term");
    assertThat(author.call("find", "query", "MysqlCommitsStalled")).contains("expr: ");
    assertThat(author.call("find", "query", "etcd_server_has_leader")).contains("job: etcd");
    assertThat(author.call("find", "kind", "invariant")).contains("acknowledged-writes");
    assertThat(author.call("find", "query", "zzzzz")).startsWith("Nothing matches");
  }

  @Test
  void aRunCanBeQueriedAndItsEventsRead() throws Refusal {
    assertThat(author.call("run", "scenario", Author.SCENARIO))
        .contains("passed", "1 emerged", "etcd-0 is down");

    String up = "sum(up{job='etcd'})";
    assertThat(author.call("query", Map.of("expression", up, "at", "40s"))).isEqualTo("{}  1\n");
    assertThat(author.call("query", Map.of("expression", up, "start", "15s")))
        .contains("min 1, max 3", "changes: 15s=3 30s=1 1m=3");
    assertThat(author.call("query", "expression", "up{job='none'}"))
        .contains("no series", "existing values: ");
    assertThatThrownBy(() -> author.call("query", "expression", "up =="))
        .hasMessageStartingWith("expression: ");
    assertThatThrownBy(() -> author.call("query", Map.of("expression", up, "at", "2m")))
        .hasMessageContaining("the run ended at 1m");
    assertThat(author.call("events", Map.of("containing", "etcd-1", "start", "30s")))
        .contains("etcd-1 is up")
        .doesNotContain("is down");
    assertThat(author.call("events", "show", "trace")).containsPattern("fault-injected +1 +0:20");
    assertThat(author.call("events", "show", "measures")).contains("write-availability");

    author.call("validate", "scenario", Author.SCENARIO.replace("25s", "10s"));
    assertThat(author.call("events")).startsWith("warning: the scenario has changed");
  }

  @Test
  void aMissedStepSaysWhatHappenedInstead() throws Refusal {
    String scenario = Author.SCENARIO.replace("== 0", "== 7");

    assertThat(author.call("run", "scenario", scenario))
        .contains("FAILED", "missed", "waited from 20s");
  }

  @Test
  void aStepOnAnUnknownJobNamesTheJobsThatExist() throws Refusal {
    String scenario = Author.SCENARIO.replace("job=\"etcd\"", "job=\"raft\"");

    assertThat(author.call("run", "scenario", scenario))
        .contains(
            "FAILED", "not checked", "no series of up matches job=\"raft\"; existing values: ");
  }

  @Test
  void aStepCanWaitForTheRulesOfAnEarlierCall() throws Refusal {
    String scenario = Author.SCENARIO + "  - { after: crash, when: { alert: Mine } }";
    String rules = "groups: [{ name: a, interval: 5s, rules: [{ alert: Mine, expr: up == 0 }] }]";
    author.call("validate", Map.of("scenario", scenario, "rules", rules));

    assertThat(author.call("run")).contains("2 emerged", "the rules of an earlier call apply");
    assertThat(author.call("validate", "rules", "")).contains("no rule defines the alert Mine");
  }

  @Test
  void aCheckPassesOnlyIfAStepNeedsTheFault() throws Refusal {
    assertThat(author.call("check", "scenario", Author.SCENARIO))
        .startsWith("Replay check: matches");
    assertThat(author.call("check", "scenario", Author.SCENARIO.replace("== 0", "== 1")))
        .startsWith("Replay check: not-reproduced");
    String byTheClock = "== 1 and on() (vector(time() % 60) > 25)";
    assertThat(author.call("check", "scenario", Author.SCENARIO.replace("== 0", byTheClock)))
        .startsWith("Replay check: not-reproduced");
  }

  @Test
  void anItemIsTestedAndNamesOnlyTheFilesOfItsCall() throws Refusal {
    author.call("validate", "scenario", Author.SCENARIO);

    assertThat(author.call("try_item", "items", List.of("replicas etcd=5")))
        .containsPattern("replicas etcd=5: (prevents|reduces)")
        .doesNotContain("Steps (", "--check-rules");
    assertThatThrownBy(
            () -> author.call("try_item", "items", List.of("system scenarios/shop.yaml")))
        .hasMessageContaining("attach it");
  }

  @Test
  void aSimulationEndsAtTheTimeLimit() {
    AtomicLong nanos = new AtomicLong();
    Author slow =
        new Author(new AuthorTools(() -> nanos.addAndGet(Duration.ofMinutes(5).toNanos())));

    assertThatThrownBy(() -> slow.call("run", "scenario", Author.SCENARIO))
        .hasMessageContaining("took more than 2m");
    assertThatThrownBy(() -> slow.call("events")).hasMessageContaining("no finished run");
  }

  @Test
  void theOptionsOfAnExamAreRefused() {
    for (String option :
        List.of("--course=mine", "--drills=member-down", "--seeds=1..2", "--results=a.json")) {
      Terminal.Answer answer = Terminal.real().type("mcp", "--author", option);

      assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(answer.err()).contains("--author serves no drills");
    }
  }

  @Test
  void aClientRunsAScenarioThroughTheProtocol() {
    String input =
        """
        {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"case","version":"1"}}}
        {"jsonrpc":"2.0","method":"notifications/initialized"}
        """
            + request(1, "validate", Map.of("scenario", Author.SCENARIO))
            + request(2, "validate", Map.of("scenario", "#".repeat(100_001)))
            + request(3, "run", Map.of())
            + request(4, "start_drill", Map.of());

    Terminal.Answer answer = Terminal.real().piped(input).type("mcp", "--author");

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    List<JsonNode> replies = answer.out().lines().map(JsonText::parse).toList();
    assertThat(replies).hasSize(5);
    assertThat(replies.get(0).at("/result/instructions").asText()).contains("Read guide first");
    assertThat(replies.get(2).at("/result/isError").asBoolean()).isTrue();
    assertThat(replies.get(3).at("/result/content/0/text").asText())
        .startsWith("no-quorum, seed 1\npassed");
    assertThat(replies.get(4).has("error")).isTrue();
  }

  private static String request(int id, String tool, Map<String, String> arguments) {
    Map<String, Object> call = Map.of("name", tool, "arguments", arguments);
    return JsonText.of(Map.of("jsonrpc", "2.0", "id", id, "method", "tools/call", "params", call))
        + "\n";
  }
}
