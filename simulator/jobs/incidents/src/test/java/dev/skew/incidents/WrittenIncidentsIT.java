package dev.skew.incidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.incidents.analysis.IncidentReplay;
import dev.skew.incidents.analysis.ItemOutcome;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.Shift;
import dev.skew.incidents.document.Edits;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.IncidentBuilder;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.report.ComparisonReport;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.StepResult;
import dev.skew.rehearse.simulation.StepResult.Status;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Checkout;
import dev.skew.world.fault.TimelineEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Incidents whose scenarios list commands, and say nothing of their roles. */
class WrittenIncidentsIT {

  private static final Optional<Duration> ONE_MINUTE = Optional.of(Duration.ofMinutes(1));

  private static String file(String name) {
    try {
      return Files.readString(Checkout.testResource("steps", name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Subject.OnRun subject(
      String postmortem, String scenario, Map<String, String> answers, Optional<Duration> begins) {
    String yaml = file(scenario + ".yaml");
    return new Subject.OnRun(
        TestIncidents.read(file(postmortem + ".md")),
        Edits.NONE.withAnswers(answers),
        RunRequest.of(TestScenarios.read(yaml), 1),
        new RunOrigin.OfScenario(yaml),
        begins,
        Optional.empty());
  }

  private static Subject.OnRun subject(String name, String affected) {
    return subject(name, name, Map.of("affected", affected), ONE_MINUTE);
  }

  private static List<ItemOutcome> outcomes(Subject subject, String... items) {
    return TestIncidents.run(subject, TestIncidents.whatIf(List.of(items))).answers().outcomes();
  }

  private static ComparisonReport compare(Subject subject) {
    return TestIncidents.run(subject, Questions.NONE).comparison().orElseThrow();
  }

  @Test
  void aRepairAtTheEndOfTheImpactIsNotTakenForItsFault() {
    List<ItemOutcome> outcomes =
        outcomes(
            subject("starved", "portal"),
            "without batch-grows",
            "set kubernetes.objects[Deployment/portal].spec.template={spec: {containers: [{resources: {requests: {cpu: 500m}}}]}}");

    assertThat(Objects.requireNonNull(outcomes.get(0).requests()).failed()).isBetween(440L, 540L);
    assertThat(outcomes)
        .extracting(ItemOutcome::effect)
        .containsExactly("", "prevents", "prevents");
  }

  @Test
  void aShiftAlsoMovesTheResponseThatLooksLikeAFault() {
    Shift shift = new Shift(Duration.ofMinutes(3), Optional.empty());

    IncidentReport report = TestIncidents.run(subject("hung", "orders"), Questions.of(shift));

    assertThat(report.answers().whatIf().orElseThrow().verdict())
        .containsPattern("would have lasted 1m5\\ds instead of 4m5\\ds");
  }

  @Test
  void aPromotionWithoutFencingSaysWhyItDoesNotHelp() {
    List<ItemOutcome> outcomes =
        outcomes(
            subject("hung", "orders"), "at +1m chaos replication promote --node mysql-1 --force");

    assertThat(outcomes.get(1).verdict())
        .contains("does not fence the old primary, and clients stay on it");
  }

  @ParameterizedTest
  @CsvSource({"hung, orders, disk", "starved, portal, batch-grows", "lock, orders, migration"})
  void theDrillHasTheOneFaultOfTheScenarioAndNoRepair(String name, String affected, String fault) {
    String drill =
        IncidentJob.drillOf(subject(name, name, Map.of("affected", affected), Optional.empty()));

    RunRequest played = Drills.request(RunRequest.of(TestScenarios.read(drill), 1));

    assertThat(played.scenario().commands()).extracting(TimelineEntry::id).containsExactly(fault);
  }

  @Test
  void theStartOfAScenarioAlignsItWithThePostmortem() {
    Map<String, String> answers = Map.of("affected", "orders", "start", "row-2");

    ComparisonReport report = compare(subject("lock", "lock", answers, Optional.empty()));

    assertThat(report.check().orElseThrow().result()).isEqualTo(ReplayCheck.Result.MATCHES);
  }

  @Test
  void theImpactOnAConsumerIsThatOnItsDeliveries() {
    IncidentReport report =
        TestIncidents.run(
            subject("mail", "mailer"), TestIncidents.whatIf(List.of("replicas etcd=5")));

    assertThat(report.comparison().orElseThrow().check().orElseThrow().result())
        .isEqualTo(ReplayCheck.Result.MATCHES);
    assertThat(report.answers().outcomes().get(1).effect()).isEqualTo("prevents");
  }

  @Test
  void anUnrelatedScenarioOnlyReplaysTheSymptomAndReproducesNoRow() {
    ComparisonReport report =
        compare(subject("hung", "unrelated", Map.of("affected", "orders"), ONE_MINUTE));

    assertThat(report.check().orElseThrow().summary())
        .endsWith("only the impact was compared, and a match does not prove a cause.");
    assertThat(report.story().steps())
        .extracting(StepResult::name, StepResult::status)
        .containsExactly(
            tuple("step 1", Status.SCRIPTED),
            tuple("row-1", Status.NOT_CHECKED),
            tuple("row-2", Status.NOT_CHECKED),
            tuple("row-3", Status.NOT_CHECKED));
  }

  @Test
  void aStartThatNothingElseSupportsIsAskedFor() {
    IncidentDocument draft = TestIncidents.drafted(file("start.md"), Map.of()).document();

    assertThat(draft.facts())
        .filteredOn(IncidentDocument.Fact::open)
        .extracting(IncidentDocument.Fact::topic)
        .contains("start", "end");
  }

  @Test
  void aRefusalThatTheScenarioExpectsIsNoMishap() {
    Incident incident =
        new IncidentBuilder(TestScenarios::read)
            .builtIn(BuiltInIncidents.find("github-2018").orElseThrow());

    IncidentReplay replay =
        TestIncidents.run(new Subject.Existing(incident), Questions.REPLAY)
            .answers()
            .replay()
            .orElseThrow();

    assertThat(Objects.requireNonNull(replay.check()).summary())
        .doesNotContain("did not run as written");
    assertThat(replay.warnings()).noneMatch(warning -> warning.contains("failed"));
  }
}
