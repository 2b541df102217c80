package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.fit.CauseTrials;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drafts whose cause the user names. */
class CauseDraftIT {

  private static final String TEAM =
      """
      name: team
      duration: 1m
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: stock }, { role: client }]
      services:
        graph:
          - { name: web, endpoints: [{ name: GET /, calls: [stock] }] }
          - { name: stock, endpoints: [{ name: GET /items }] }
        edges: [{ from: web, to: stock, retry: { attempts: 1 } }]
      workloads: [{ name: users, target: services, open: { rate: 3/s } }]
      """;

  @ParameterizedTest
  @CsvSource({
    "stray-word.md, '', missing",
    "plain-service.md, booking, doubtful",
    "bystander-cause.md, search, doubtful"
  })
  void theServiceIsAProposalAndTheCauseAQuestion(String file, String service, String status)
      throws Exception {
    Draft draft = ImpactDraftIT.read(file);

    assertThat(draft.facts().get(0).value()).isEqualTo(service);
    assertThat(draft.facts().get(0).status().label()).isEqualTo(status);
    assertThat(draft.questions())
        .extracting(FactSummary::topic)
        .contains(Topic.AFFECTED, Topic.CAUSE);
    assertThat(draft.impact().fact(Topic.CAUSE)).isEmpty();
    assertThat(draft.kind()).isEqualTo(ReplayKind.SYMPTOM);
  }

  @Test
  void theServiceOfATeamsSystemNeedsNoParticularWording() throws Exception {
    Draft draft = of("- 09:00 Stock is down\n- 09:05 Recovered").on("team.yaml", TEAM);

    assertThat(draft.questions().get(0).value()).isEqualTo("stock");
  }

  @Test
  void theFirstFaultOfTheRowsStartsWithTheImpact() throws Exception {
    Draft draft = ImpactDraftIT.read("found-late.md");

    assertThat(draft.scenario().timeline().get(0).window().from().toNanos())
        .isEqualTo(draft.recorded().orElseThrow().startNanos());
    assertThat(DraftIT.entries(draft.scenario()).get(0)).contains("disk --fault full");
  }

  @Test
  void theTextRanksTheCauses() throws Exception {
    assertThat(pool().causes().subList(0, 3))
        .extracting(Draft.Proposal::name)
        .contains("app-pool-leak");
    assertThat(outage("The certificate had expired").causes().get(0).name())
        .startsWith("app-certificate");
    assertThat(pool().causes())
        .extracting(Draft.Proposal::name)
        .doesNotHaveDuplicates()
        .noneMatch(name -> name.contains("vanished"));
  }

  @ParameterizedTest
  @CsvSource({
    "app-errors, --fail 40% --status 503",
    "app-errors size=10%, --fail 10% --status 503",
    "app-dependency-errors, fail --service provider --share 40% --duration",
    "app-dependency-errors-cache, fail --service cache",
    "host-down, --nodes postgres-0",
    "app-pool-leak size=1%, --leak-connections 1%",
    "app-cache-cold, flush --service cache",
    "deployment-unavailable, wrong-image"
  })
  void aCauseHasItsComponentAndTheRecordedSizeAndStatus(String cause, String command)
      throws Exception {
    Draft draft = because(pool(), cause);

    assertThat(draft.kind()).isEqualTo(ReplayKind.CAUSE);
    assertThat(DraftIT.entries(draft.scenario()).get(0)).contains(command);
    assertThat(TestScenarios.read(draft.drillYaml()).timeline()).hasSize(1);
  }

  @Test
  void aBrokenDependencyFailsTheRecordedShare() throws Exception {
    assertThat(
            check(because(pool(), "app-pool-leak").withAnswers(Map.of(Topic.END, "2m"))).result())
        .isEqualTo(ReplayCheck.Result.MATCHES);
  }

  @Test
  void theFaultsOfAChainBeginInOrderAndEndTogether() throws Exception {
    Draft draft = because(pool(), "app-traffic size=3 + app-pool-leak lead=1m");

    assertThat(DraftIT.entries(draft.scenario()))
        .satisfiesExactly(
            first -> assertThat(first).endsWith("--factor 3 --duration 33m"),
            second -> assertThat(second).endsWith("--leak-connections 20% --duration 31m"));
  }

  @ParameterizedTest
  @CsvSource({
    "app-certificate-expired, --expires-in 2h, --expires-in 0s",
    "certificate, --expires-in 2h, --expires-in 1s",
    "host-disk-space, --rate 13.3MiB/s, --rate 400MiB/s"
  })
  void aSlowCauseHasALeadUpExceptInADrill(String cause, String slow, String fast) throws Exception {
    Draft draft = because(outage("It was old"), cause);
    Duration begins = draft.scenario().timeline().get(0).window().from();

    assertThat(draft.recorded().orElseThrow().startNanos())
        .isEqualTo(begins.plusHours(2).toNanos());
    assertThat(draft.impactCommand().orElseThrow()).contains(slow);
    assertThat(draft.drillYaml()).contains(fast);
  }

  @ParameterizedTest
  @CsvSource({"unknown", "release"})
  void eachPhaseHasItsSize(String cause) throws Exception {
    Draft draft =
        because(
            of(
                """
                - 09:00 20% of shop requests start to fail
                - 09:02 Now 80% of shop requests fail
                - 09:06 Error rate back to normal
                """),
            cause);
    Draft paused = draft.withAnswers(Map.of(Topic.PHASES, "09:00=20%, 09:02=0%, 09:04=80%"));

    assertThat(fact(draft, Topic.PHASES).value()).endsWith("09:02:00 UTC=80%");
    assertThat(check(paused).summary()).contains("each of its 3 phases has the recorded size");
    assertThat(check(draft, paused).summary()).contains("differs", "fail, not 0%");
    assertThat(draft.withAnswers(Map.of(Topic.SEVERITY, "50%")).impact().shares()).isEmpty();
  }

  @Test
  void usersWhoAreHurtBeforeTheFirstPhaseDifferFromTheRecord() throws Exception {
    Draft draft =
        outage("No more")
            .on("team.yaml", TEAM)
            .withAnswers(Map.of(Topic.PHASES, "2m=50%", Topic.CAUSE, "app-errors lead=3m"));
    ImpactRecorder recorder = new ImpactRecorder(draft.recorded(), List.of());
    new Simulation().run(RunRequest.of(draft.scenario(), 1), recorder);

    assertThat(ReplayCheck.of(recorder, true, Long::toString).summary())
        .contains("from 0, ", "not 0%");
    assertThatThrownBy(() -> draft.withAnswers(Map.of(Topic.SEVERITY, "3s")))
        .hasMessageStartingWith("phases: need an impact of failed requests");
  }

  @Test
  void aTrialOfAnAssumedSizeIsNoMatch() throws Exception {
    Draft draft =
        of("- 09:00 Some web requests start to fail\n- 09:02 Error rate back to normal")
            .on("team.yaml", TEAM);

    assertThat(new CauseTrials(because(draft, "app-errors"), 1, new Simulation()).fit().result())
        .isEqualTo("unchecked");
  }

  @Test
  void aRepairThatDidNotHelpIsNotTheEnd() throws Exception {
    Draft draft =
        of(
            "- 09:00 All shop requests fail\n- 09:02 Rolled back, which did not help\n- 09:04 The error rate is back to normal");

    assertThat(fact(draft, Topic.END).value()).contains("09:04");
    assertThat(because(draft, "app-errors").conflict()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"pubDate: 2025-03-04, doubtful", "Incident date: 2025-03-04, stated"})
  void theDateOfAPublicationIsDoubtful(String line, String status) throws Exception {
    Draft draft =
        ImpactDraftIT.of(
            "# Outage\n\n"
                + line
                + "\n\n## Timeline\n\n- 09:00 Outage begins\n- 09:20 Rolled back. Outage ends");

    assertThat(List.of(fact(draft, Topic.START), fact(draft, Topic.END), fact(draft, Topic.ENDING)))
        .allMatch(fact -> fact.status().label().equals(status));
  }

  @Test
  void anOutageThatIsAlsoCalledPartialIsDoubtful() throws Exception {
    Draft draft =
        ImpactDraftIT.of(
            "# Shop outage, 2025-03-04\n\n## Summary\n\nSome requests failed.\n\n## Timeline\n\n- 09:00 Outage begins");

    assertThat(draft.impact().severity().orElseThrow().doubt()).contains("partial impact");
  }

  @ParameterizedTest
  @CsvSource({"503, stated", "404, doubtful"})
  void theStatusOfAClientsErrorIsDoubtful(String status, String trust) throws Exception {
    FactSummary read = fact(of("- 09:00 All shop requests fail with " + status), Topic.STATUS);

    assertThat(read.value()).isEqualTo(status);
    assertThat(read.status().label()).isEqualTo(trust);
  }

  @Test
  void theBuiltInSystemHasSpareCpuOnlyIfACauseSlowsItDown() throws Exception {
    Draft slow = pool().withAnswers(Map.of(Topic.SEVERITY, "2s"));

    assertThat(because(slow, "app-latency").yaml()).contains("cpu: \"30\"");
    assertThat(because(slow, "app-traffic").yaml()).contains("cpu: \"1\"", "rate: 50/s");
  }

  @Test
  void aDrillNeverRewardsAResponseThatDidNotHelp() throws Exception {
    Draft draft =
        of(
            """
            - 09:00 All shop requests fail
            - 09:05 Rolled back the last release
            - 09:08 The errors persist
            - 09:20 Restarted the database. The shop has recovered
            """);

    assertThatThrownBy(because(draft, "app-errors")::drillYaml)
        .hasMessageContainingAll("a rollback did not help (postmortem.md:4)", "name another cause");
    assertThat(because(draft, "app-errors").warnings())
        .anyMatch(each -> each.contains("did not help"));
    assertThat(because(draft, "app-database-frozen").drillYaml()).contains("node pause");
    assertThat(because(pool(), "pod-stale-secret").conflict()).isPresent();
  }

  @Test
  void aFitFindsTheSizeThatRetriesHide() throws Exception {
    Draft draft =
        pool()
            .on("team.yaml", TEAM)
            .withAnswers(
                Map.of(Topic.AFFECTED, "stock", Topic.SEVERITY, "25%", Topic.CAUSE, "app-errors"));

    CauseTrials.Trial fitted = new CauseTrials(draft, 1, new Simulation()).fit();

    assertThat(fitted.result()).isEqualTo("matches");
    assertThat(fitted.cause()).matches("app-errors size=[45]\\d(\\.\\d)?%");
  }

  @Tag("soak")
  @Test
  void aFitStartsADiskInTimeToBeFull() throws Exception {
    Draft draft = because(outage("The disk was full"), "host-disk-space");

    CauseTrials.Trial fitted = new CauseTrials(draft, 1, new Simulation()).fit();

    assertThat(fitted.cause()).startsWith("host-disk-space lead=1h5");
    assertThat(check(because(draft, fitted.cause())).rows().get(0).agrees()).isTrue();
  }

  @Tag("soak")
  @Test
  void causesThatReproduceTheSymptomComeFirst() throws Exception {
    List<CauseTrials.Trial> trials = new CauseTrials(pool(), 1, new Simulation()).rank();

    assertThat(trials.get(0).cause()).isEqualTo("app-pool-leak");
    assertThat(trials.get(0).result()).isEqualTo("matches");
    assertThat(trials.get(trials.size() - 1).result()).isNotEqualTo("matches");
  }

  @ParameterizedTest
  @CsvSource({
    "cause, app-pool-leek, app-pool-leak",
    "cause, host-down size=3, has no size",
    "cause, app-errors size=300%, cannot run",
    "cause, app-errors lead=soon, cause:",
    "cause, a + b + c + d, at most 3 faults",
    "cause, 'x; rm', expected a fault of the catalog",
    "status, 200, from 400 to 599",
    "phases, 09:10=120%, expected times or rows",
    "phases, 10:10=20%, a time between them"
  })
  void anInvalidAnswerIsRefused(String topic, String answer, String problem) throws Exception {
    Draft draft = pool();

    assertThatThrownBy(
            () -> draft.withAnswers(Map.of(Topic.valueOf(topic.toUpperCase(Locale.ROOT)), answer)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(problem);
  }

  private static Draft pool() throws Exception {
    return ImpactDraftIT.read("pool-exhaustion.md");
  }

  private static Draft outage(String why) throws Exception {
    return of("- 09:00 All shop requests fail. " + why + "\n- 09:05 The shop has recovered");
  }

  private static Draft of(String rows) throws Exception {
    return ImpactDraftIT.of("# 2025-03-04\n\n" + rows);
  }

  private static FactSummary fact(Draft draft, Topic topic) {
    return draft.facts().stream().filter(each -> each.topic() == topic).findFirst().orElseThrow();
  }

  private static Draft because(Draft draft, String cause) {
    return draft.withAnswers(Map.of(Topic.CAUSE, cause));
  }

  private static ReplayCheck check(Draft draft) {
    return check(draft, draft);
  }

  /** Compares the run of one draft with the record of another. */
  private static ReplayCheck check(Draft run, Draft record) {
    ImpactRecorder recorder = new ImpactRecorder(record.recorded(), List.of());
    Report report = new Simulation().run(RunRequest.of(run.scenario(), 1), recorder);
    assertThat(report.expectations()).allMatch(Report.ExpectationResult::met);
    return ReplayCheck.of(recorder, true, Long::toString);
  }
}
