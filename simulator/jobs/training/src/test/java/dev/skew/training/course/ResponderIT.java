package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResponderIT {

  private static final long END_NANOS = 4 * SimTime.MINUTE;
  private static final String CRASH = "chaos node crash --kind kill --nodes etcd-1";

  @Test
  void scriptStartsAtThePageAndEachCommandTakesTime() throws Exception {
    Responder.Response response =
        play(
            CRASH, "echo $ALERT $NODE\nssh $NODE 'hostname; hostname' | wc -l\nclaim crash $NODES");

    PlayedDrill played = response.drill();
    assertThat(played.answers())
        .extracting(each -> each.answer().text())
        .containsExactly("MemberWithoutLeader etcd-1\n", "2\n", "recorded: claim crash etcd-1\n");
    assertThat(played.path())
        .extracting(ShellLine::line)
        .containsExactly("ssh etcd-1 'hostname; hostname'", "claim crash etcd-1");
    long pagedNanos = response.pages().get(0).atNanos();
    assertThat(played.path().get(0).atNanos() - pagedNanos)
        .isBetween(15 * SimTime.SECOND, 16 * SimTime.SECOND);
    assertThat(played.log().claims().get(0).atNanos()).isEqualTo(played.path().get(1).atNanos());
  }

  @Test
  void withoutAPageTheScriptDoesNotRun() throws Exception {
    Responder.Response response =
        play("chaos node slow --factor 2 --nodes etcd-1", "claim nothing");

    assertThat(response.pages()).isEmpty();
    assertThat(response.drill().answers()).isEmpty();
    assertThat(response.drill().log().claims()).isEmpty();
  }

  @Test
  void anAlertPerJobNamesNoHost() throws Exception {
    Responder.Response response = play(CRASH, "drill: { perJobAlerts: true }", "true");

    assertThat(response.pages()).isNotEmpty();
    assertThat(response.pages().toString())
        .contains("MemberWithoutLeader")
        .doesNotContain("etcd-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "missingAlerts: [MemberWithoutLeader]",
        "pages: [ForkDetected], warnings: [MemberWithoutLeader]",
        "warnings: [ForkDetected]"
      })
  void anAlertThatIsMissingOrOnlyWarnsDoesNotPage(String keys) throws Exception {
    assertThat(play(CRASH, "drill: { " + keys + " }", "true").pages()).isEmpty();
  }

  @Test
  void theEndOfTheDrillStopsAnEndlessScript() throws Exception {
    PlayedDrill played = play(CRASH, "while true; do alerts; done").drill();

    assertThat(played.path()).hasSizeGreaterThan(5).allMatch(typed -> typed.atNanos() <= END_NANOS);
  }

  @Test
  void aScriptCannotInjectFaults() throws Exception {
    PlayedDrill played = play(CRASH, "chaos node pause --nodes etcd-0").drill();

    assertThat(played.request().commands()).isEmpty();
    assertThat(played.answers().get(played.answers().size() - 1).answer().text())
        .contains("only the trainer");
  }

  @Test
  void syntaxErrorsAreReportedBeforeTheDrill() {
    assertThatThrownBy(() -> Responder.read("mine.sh", "if alerts; then\n  claim nothing\n"))
        .hasMessageStartingWith("mine.sh: syntax error: unexpected end of input");
    assertThatThrownBy(() -> Responder.read("mine.sh", "alerts\nfi\n"))
        .hasMessageStartingWith("mine.sh: line 2: ")
        .hasMessageContaining("fi");
  }

  @Test
  void onlyAnUnchangedDrillOfTheCourseHasAReference() {
    RunRequest request =
        RunRequest.of(Course.standard().find("member-down").orElseThrow().scenario(), 3);
    RunRequest changed = request.withScenario(request.scenario().withTimeline(List.of()));

    assertThat(Responder.reference(request)).anyMatch(typed -> typed.line().startsWith("claim "));
    assertThat(Responder.reference(changed)).isEmpty();
  }

  @Test
  void anAttemptOfAFrozenModelKeepsItsReference() {
    Scenario released = Course.of(Model.V2).find("member-down").orElseThrow().scenario();

    assertThat(released.model()).isEqualTo(Model.V2);
    assertThat(Responder.reference(RunRequest.of(released, 3)))
        .anyMatch(typed -> typed.line().startsWith("claim "));
  }

  @Test
  void transcriptQuotesWordsOnlyWhenNeeded() {
    assertThat(Transcript.quoted("x = 'a'")).isEqualTo("\"x = 'a'\"");
    assertThat(Transcript.quoted("a'$x")).isEqualTo("'a'\\''$x'");
    assertThat(Transcript.quoted("")).isEqualTo("''");
  }

  private static Responder.Response play(String fault, String script) throws ScenarioException {
    return play(fault, "", script);
  }

  private static Responder.Response play(String fault, String drill, String script)
      throws ScenarioException {
    String text =
        """
        name: small
        duration: 1m
        topology: { nodes: [{ role: etcd, count: 3 }] }
        timeline: [{ at: 20s, fault: %s }]
        """
                .formatted(fault)
            + drill;
    RunRequest request =
        new RunRequest(
            ScenarioReader.read("small.yaml", text), 1, List.of(), OptionalLong.of(END_NANOS));
    return Responder.read("test.sh", script).play(request);
  }
}
