package dev.skew.incidents.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.incidents.Fitting;
import dev.skew.incidents.Subject;
import dev.skew.incidents.TestIncidents;
import dev.skew.incidents.document.Edits;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.BundledText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verdicts on fictional postmortems, whose right results are model-labelled. */
@Tag("soak")
class WhatIfCasesIT {
  @Test
  void anAlertOnADeadHostIsJudged() {
    assertThat(test("primary", cause("wiki", "postgres-failover-paused"), "alert up == 0 for 1m"))
        .extracting(ItemOutcome::effect)
        .containsExactly("pages-sooner");
  }

  @Test
  void failsafeModeOrFiveMembersSurviveTheLossOfTwo() {
    Edits edits =
        cause("orders", "postgres-read-only")
            .withScenario(NamedFile.of("patroni.yaml", read("patroni.yaml")));

    assertThat(
            test(
                "quorum",
                edits,
                "chaos patroni edit-config --set failsafe_mode=true",
                "replicas etcd=5"))
        .extracting(ItemOutcome::verdict)
        .containsExactly("prevents", "prevents");
  }

  @Test
  void aNewAlertCompetesWithTheRecordedPage() {
    List<ItemOutcome> all =
        test(
            "lock",
            cause("api", "postgres-lock-queue"),
            "alert sum(pg_locks_count) > 20 for 1m",
            "pool api=100");

    assertThat(all.get(0).verdict()).matches("pages sooner than the recorded page, by 7m\\w*");
    assertThat(all.get(1).verdict()).startsWith("breaks the healthy system");
  }

  @Test
  void aPoolThatExhaustsTheDatabaseIsNotPraised() {
    assertThat(
            test("leak", cause("checkout", "app-pool-leak size=1%"), "pool checkout=500")
                .get(0)
                .verdict())
        .startsWith("breaks the healthy system");
  }

  @Test
  void aMemoryLimitTestsAnAlertButNotCapacity() {
    String alert =
        "alert max(container_memory_working_set_bytes{container!=\"\"} / on(pod,container) kube_pod_container_resource_limits{resource=\"memory\"}) > 0.8";
    List<ItemOutcome> all =
        test("memory", cause("sessions", "pod-memory-limit"), "replicas sessions=8", alert);

    assertThat(all.get(0).verdict()).startsWith("not tested: the model does not link");
    assertThat(all.get(1).summary())
        .contains("the replay lowers kube_pod_container_resource_limits");
  }

  @Test
  void aFailoverAcrossZonesHasTheVerdictsOfTheGuide() {
    List<ItemOutcome> all =
        test(
            "zone",
            cause("orders", "postgres-zone-failover"),
            "at +2m chaos node cordon --nodes region:zone-a --role service",
            "replicas orders=6",
            "set postgres.patroni.synchronousMode=on");

    assertThat(all.get(0).verdict()).startsWith("reduces by");
    assertThat(all.get(1).verdict()).isEqualTo("no effect");
    assertThat(all.get(2).verdict()).startsWith("trade-off: 0 writes are lost");
  }

  private static Edits cause(String affected, String cause) {
    return Edits.NONE.withAnswers(Map.of("affected", affected, "cause", cause));
  }

  private static List<ItemOutcome> test(String postmortem, Edits edits, String... items) {
    Subject subject =
        new Subject.ToDraft(
            TestIncidents.read(read(postmortem + ".md")), edits, Fitting.usual(false, null));
    Answers answers = TestIncidents.run(subject, TestIncidents.whatIf(List.of(items))).answers();
    assertThat(answers.check().orElseThrow().result())
        .as(answers.check().orElseThrow().summary())
        .isEqualTo("matches");
    return answers.outcomes().subList(1, 1 + items.length);
  }

  private static String read(String file) {
    return BundledText.read(WhatIfCasesIT.class, "/action-items/" + file);
  }
}
