package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.incident.read.TimelineFile;
import dev.skew.rehearse.incident.read.TimelineReader;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Soak;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drafts that start from the impact. */
class ImpactDraftTest {

  private static final String TEAM =
      """
      name: team
      duration: 1m
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: checkout-api }, { role: client }]
      services:
        graph: [{ name: web }, { name: checkout-api, work: 10ms }]
        edges: [{ from: web, to: checkout-api }]
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      timeline: [{ at: 1s, fault: chaos node pause --nodes web-0 }]
      """;

  @Test
  void aBadReleaseLastsUntilItsRollback() throws Exception {
    Draft draft = read("bad-release.md");

    assertThat(DraftTest.entries(draft.scenario()))
        .containsExactly(
            "5m chaos service release --service checkout --version v2.4.0 --fail 35% --duration 25m");
    assertThat(draft.scenario().duration()).isEqualTo(Duration.ofMinutes(35));
    assertThat(draft.scenario().start()).isEqualTo(Instant.parse("2024-06-04T08:55:00Z"));
    assertThat(draft.kind()).isEqualTo(ReplayKind.CAUSE);
    assertThat(draft.questions()).isEmpty();
    assertThat(draft.steps().get(3).command()).isEqualTo("end impact");
    assertThat(draft.yaml()).doesNotContain("etcd");
  }

  @ParameterizedTest
  @CsvSource({"early-context.md, 30", "found-afterwards.md, 20"})
  void theRunIsCenteredOnTheImpact(String file, long minutes) throws Exception {
    Draft draft = read(file);
    RecordedImpact impact = draft.recorded().orElseThrow();

    assertThat(draft.scenario().start().plusNanos(impact.startNanos()))
        .isEqualTo(Instant.parse("2024-06-04T09:00:00Z"));
    assertThat(impact.endNanos()).hasValue(impact.startNanos() + minutes * SimTime.MINUTE);
    assertThat(draft.scenario().duration().toNanos() - impact.endNanos().orElseThrow())
        .isEqualTo(impact.startNanos());
  }

  @Test
  void anUnrecognizedCauseIsCalledASymptomReplay() throws Exception {
    Draft draft = read("found-afterwards.md");

    assertThat(draft.kind()).isEqualTo(ReplayKind.SYMPTOM);
    assertThat(draft.warnings()).anyMatch(each -> each.startsWith("This is a symptom replay"));
  }

  @Test
  void aFaultThatWasFoundLaterIsDatedAtTheImpact() {
    Draft draft =
        Timelines.draft(
            "Upload success drops to 0%",
            "Upload success is back to 100%", "Found a full disk on the MySQL primary db7");

    assertThat(DraftTest.entries(draft.scenario()))
        .singleElement()
        .asString()
        .contains("disk --fault full", "--duration 10m");
  }

  @Test
  void theClientsOfTheQuorumStoreLeaveADeadNode() {
    Draft draft =
        Draft.of(
            Timelines.every(
                Duration.ofMinutes(1),
                List.of("cassandra-2 loses power", "cassandra-2 is back up")));

    assertThat(TestScenarios.measured(TestScenarios.simulate(draft.yaml()), "degraded-time"))
        .isLessThan(20);
  }

  @Test
  void anUnrelatedRowChangesNothing() throws Exception {
    Scenario with = read("thin-load.md").scenario();
    Scenario without = of(text("thin-load.md").replaceAll("- 03:00.*\n", "")).scenario();

    assertThat(with.duration()).isEqualTo(without.duration());
    assertThat(with.workloads()).isEqualTo(without.workloads());
    assertThat(DraftTest.entries(with)).isEqualTo(DraftTest.entries(without));
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({"thin-load.md, 1200", "reboot-then-hang.md, 1200", "one-follower-down.md, 0"})
  void theOutageLastsAsLongAsTheRowsSay(String file, double seconds) throws Exception {
    Report report = TestScenarios.simulate(read(file).yaml());

    assertThat(
            TestScenarios.measured(report, "failed-time")
                + TestScenarios.measured(report, "degraded-time"))
        .isCloseTo(seconds, within(20.0));
  }

  @ParameterizedTest
  @CsvSource({
    "release, 35%, cause, release --service checkout",
    "setting, 2s, cause, --slow 100",
    "dependency, 35%, cause, fail --service provider",
    "certificate, 100%, cause, certificate --service ingress",
    "certificate, 35%, symptom, fail --service checkout",
    "dns, 100%, cause, dns --name checkout.example.com",
    "machine, 100%, cause, crash --kind power",
    "memory, 100%, cause, --with memory-limit",
    "deletion, 100%, cause, --with deletion",
    "unknown, 3s, symptom, slow --service checkout"
  })
  void aCauseRefinesTheReplayOnlyIfItGivesTheSize(
      String cause, String severity, String kind, String command) throws Exception {
    Draft draft =
        read("bad-release.md")
            .withAnswers(Map.of(Topic.CAUSE, cause, Topic.SEVERITY, severity, Topic.END, "2m"));

    assertThat(draft.kind().label()).isEqualTo(kind);
    assertThat(draft.impactCommand().orElseThrow()).contains(command);
    if (Soak.ENABLED || cause.equals("release")) {
      assertThat(TestScenarios.simulate(draft.yaml()).expectations())
          .hasSizeGreaterThan(1)
          .allMatch(Report.ExpectationResult::met);
    }
  }

  @Test
  void aRunThatDiffersFromTheRecordFails() throws Exception {
    String yaml = read("bad-release.md").withAnswers(Map.of(Topic.END, "1m")).yaml();

    assertThat(TestScenarios.simulate(yaml.replace("--fail 35%", "--fail 5%")).expectations())
        .anyMatch(Report.ExpectationResult::failsTheRun);
  }

  @Test
  void aReplayWithoutAFaultAsksAndFails() {
    Draft draft = Timelines.draft("The weekly meeting starts");

    assertThat(draft.kind()).isEqualTo(ReplayKind.NONE);
    assertThat(draft.questions()).extracting(FactSummary::topic).contains(Topic.START, Topic.END);
    assertThat(TestScenarios.simulate(draft.yaml()).expectations())
        .singleElement()
        .matches(Report.ExpectationResult::failsTheRun);
  }

  @Test
  void missingFactsAreAssumedOpenly() {
    Draft draft = Timelines.draft("A meeting starts").withAnswers(Map.of(Topic.START, "row-1"));

    assertThat(String.join("\n", draft.scenario().assumptions()))
        .contains(
            "the draft uses app", "all requests are assumed to fail", "to the end of the run");
  }

  @Test
  void theRowOfTheImpactCanBeConfirmedChangedOrRemoved() throws Exception {
    Draft draft = read("bad-release.md");
    Draft confirmed = draft.withCommands(Map.of(0, draft.steps().get(0).command()));
    Draft changed = draft.withCommands(Map.of(0, "chaos node pause --nodes checkout-0"));

    assertThat(confirmed.scenario().timeline()).isEqualTo(draft.scenario().timeline());
    assertThat(DraftTest.entries(changed.scenario()))
        .containsExactly("5m chaos node pause --nodes checkout-0 --duration 25m");
    assertThat(draft.withCommands(Map.of(0, "")).kind()).isEqualTo(ReplayKind.NONE);
  }

  @Test
  void onlyAnActionCanComeSooner() throws Exception {
    Draft draft = read("bad-release.md");

    assertThat(DraftTest.entries(draft.shiftActions(Duration.ofMinutes(10)).scenario()).get(0))
        .endsWith("--duration 15m");
    assertThat(draft.withAnswers(Map.of(Topic.ENDING, "itself")).hasActions()).isFalse();
  }

  @Test
  void theTeamsScenarioKeepsItsSystemAndLosesItsTimeline() throws Exception {
    Draft draft = read("bad-release.md").on("team.yaml", TEAM);

    assertThat(draft.scenario().topology()).isEqualTo(TestScenarios.read(TEAM).topology());
    assertThat(DraftTest.entries(draft.scenario()))
        .singleElement()
        .asString()
        .contains("release --service checkout-api");
    assertThat(draft.withAnswers(Map.of(Topic.SEVERITY, "1s")).impactCommand().orElseThrow())
        .contains("--slow 100");
    assertThatThrownBy(() -> draft.withAnswers(Map.of(Topic.AFFECTED, "search")))
        .hasMessageContainingAll("no service search", "web, checkout-api");
  }

  @Test
  void aServiceThatTheTeamsScenarioLacksIsAskedFor() throws Exception {
    Draft draft = read("bad-release.md").on("team.yaml", TEAM.replace("checkout-api", "orders"));

    assertThat(draft.questions())
        .singleElement()
        .matches(
            each -> each.value().equals("web") && each.doubt().contains("no service checkout"));
  }

  @Test
  void theDrillOfAnApplicationIsTimedFromThePage() throws Exception {
    Scenario drill = TestScenarios.read(read("bad-release.md").drillYaml());

    assertThat(Drills.scoresJudgment(drill)).isTrue();
    assertThat(DraftTest.entries(drill)).singleElement().asString().doesNotContain("--duration");
  }

  private static Draft read(String file) throws Exception {
    return of(text(file));
  }

  private static String text(String file) {
    return BundledText.read(ImpactDraftTest.class, "/postmortems/" + file);
  }

  private static Draft of(String text) throws Exception {
    return Draft.of(
        TimelineReader.read(
                List.of(new TimelineFile("postmortem.md", text)),
                new TimelineReader.Options(null, null, Instant.parse("2026-01-01T00:00:00Z")))
            .incidents()
            .get(0));
  }
}
