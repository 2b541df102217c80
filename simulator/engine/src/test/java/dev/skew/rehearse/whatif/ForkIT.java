package dev.skew.rehearse.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.Divergence.Moment;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.MeasureDifference.Change;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ForkIT {

  private static final String GROUP =
      """
      name: group
      duration: 30s
      topology:
        nodes:
          - { role: etcd, count: 5 }
      timeline:
        - { at: 5s, fault: chaos node pause --nodes 1 --duration 1s }
        - { at: 12s, fault: chaos node crash --nodes 1 --duration 2s }
        - { at: 12s, fault: chaos node crash --nodes 1 --duration 2s }
        - { id: beat, at: 4s, every: 7s, fault: chaos network delay --latency 1ms --duration 1s }
      """;

  private static final String FAILING_CALLS =
      """
      name: calls
      duration: 20s
      topology: { nodes: [{ role: service, service: web }, { role: service, service: api }] }
      services: { graph: [{ name: web }, { name: api }], edges: [{ from: web, to: api }] }
      workloads: [{ name: users, target: services, open: { rate: 10/s } }]
      timeline: [{ at: 5s, fault: chaos service fail --service api }]
      """;

  private static final TimedCommand RESTART = at(20, "chaos node restart --nodes 1");
  private static final TimedCommand STOP = at(24, "chaos node crash --nodes 1");

  private final RunRequest base = group(RESTART, STOP);

  @Test
  void addedCommandIsTheFirstDifference() throws ForkException {
    Fork fork =
        Fork.of(base, seconds(15), List.of(at(17, "chaos node pause --nodes etcd-1")), List.of());

    RunComparison comparison = compare(fork);

    assertThat(comparison.common().orElseThrow().atNanos()).isEqualTo(seconds(17));
    Moment added = Objects.requireNonNull(comparison.divergence().orElseThrow().second());
    assertThat(added.atNanos()).isEqualTo(seconds(17));
    assertThat(added.line()).contains("chaos node pause --nodes etcd-1");
  }

  @Test
  void omittingACommandChangesNoOtherRandomChoice() throws ForkException {
    Fork fork = Fork.of(base, seconds(15), List.of(), List.of("command-0"));

    assertThat(differences(fork)).isNotEmpty().noneMatch(line -> line.contains("node crash"));
  }

  /** Identical entries are distinguished only by their order. */
  @Test
  void omittingADuplicateLeavesTheOtherUnchanged() throws ForkException {
    String first = "12s chaos node crash --nodes 1 --duration 2s";

    RunComparison comparison = compare(Fork.of(base, seconds(10), List.of(), List.of(first)));

    List<String> crashes =
        injections(comparison.base(), "chaos node crash --nodes 1 --duration 2s");
    assertThat(crashes).hasSize(2).doesNotHaveDuplicates();
    assertThat(injections(comparison.forked(), "chaos node crash --nodes 1 --duration 2s"))
        .containsExactly(crashes.get(1));
  }

  @Test
  void repeatingEntryKeepsItsEarlierOccurrences() throws ForkException {
    Fork fork = Fork.of(base, seconds(10), List.of(), List.of("beat"));

    List<Long> starts =
        compare(fork).forked().report().timeline().stream()
            .filter(entry -> entry.text().startsWith("chaos network delay"))
            .map(TimelineEntry::atNanos)
            .toList();

    assertThat(starts).containsExactly(seconds(4));
  }

  @Test
  void reportsNameAFaultByTheIdOfItsCommand() throws ForkException {
    RunRequest named =
        group(
            new TimedCommand(seconds(20), "chaos node pause --nodes etcd-1", "frozen", false),
            new TimedCommand(seconds(21), "chaos node pause --nodes etcd-9", "typo", false),
            at(22, "chaos end --id typo"));
    Fork fork = Fork.of(named, seconds(24), List.of(at(24, "chaos end --id frozen")), List.of());

    RunComparison comparison = compare(fork);

    assertThat(comparison.timeline())
        .extracting(EventDifference::description)
        .contains("chaos end --id frozen");
    assertThat(comparison.forked().report().timeline())
        .extracting(TimelineEntry::text)
        .noneMatch(text -> text.contains("command-"));
    assertThat(comparison.forked().report().refusals())
        .last()
        .satisfies(
            refusal -> assertThat(refusal.command()).isEqualTo("chaos end --id typo"),
            refusal -> assertThat(refusal.reason()).endsWith("\"typo\""));
  }

  @Test
  void allProblemsAreReportedAtOnce() {
    List<TimedCommand> with = List.of(at(9, "chaos network heel"));
    List<String> without = List.of("pause", "crash", "flood");

    assertThatThrownBy(() -> Fork.of(base, seconds(10), with, without))
        .isInstanceOfSatisfying(
            ForkException.class,
            e ->
                assertThat(e.problems())
                    .satisfiesExactly(
                        early -> assertThat(early).contains("at or after the fork at 10s"),
                        unknown -> assertThat(unknown).contains("did you mean heal?"),
                        past -> assertThat(past).contains("it ran at 5s, before the fork"),
                        several -> assertThat(several).contains("ambiguous; use an ID"),
                        none ->
                            assertThat(none).contains("\n  beat, at 11s: chaos network delay")));
  }

  @Test
  void anInheritedEndKeepsItsTargetWhenPositionsChange() throws ForkException {
    RunRequest unnamed =
        group(at(20, "chaos node pause --nodes etcd-1"), at(25, "chaos end --id command-0"));
    List<TimedCommand> with = List.of(at(18, "chaos node slow --factor 2 --nodes etcd-2"));

    RunComparison comparison = compare(Fork.of(unnamed, seconds(15), with, List.of()));

    assertThat(injections(comparison.forked(), "ended: chaos node pause --nodes etcd-1"))
        .hasSize(1);
    assertThat(injections(comparison.forked(), "ended: chaos node slow")).isEmpty();
  }

  @Test
  void aBranchThatServesNothingIsNotBetter() throws ForkException {
    assertThat(changeOfAttempts("chaos node crash --nodes all")).isEqualTo(Change.OTHER);
    assertThat(changeOfAttempts("chaos workload --factor 0")).isEqualTo(Change.OTHER);
    assertThat(changeOfAttempts("chaos clear")).isEqualTo(Change.BETTER);
  }

  @Test
  void aBranchThatServesOnlyReadsHasNoBetterLagOrStaleness() throws ForkException {
    RunComparison frozen = withLaggingReplica("chaos writes freeze");
    RunComparison repaired = withLaggingReplica("chaos clear");

    assertThat(frozen.canBeBetter()).isTrue();
    assertThat(frozen.hasEnoughWrites()).isFalse();
    assertThat(gains(frozen)).isEmpty();
    assertThat(gains(repaired)).contains("replica-lag-max", "stale-reads");
  }

  @Test
  void aBranchThatTakesNoWritesUntilTheFaultEndsHasNoBetterLagOrStaleness() throws ForkException {
    RunComparison frozen =
        withLaggingReplica("10s", at(6, "chaos writes freeze"), at(15, "chaos clear"));

    assertThat(frozen.hasEnoughWrites()).isFalse();
    assertThat(gains(frozen)).isEmpty();
    assertThat(gains(withLaggingReplica("10s", at(6, "chaos clear")))).contains("replica-lag-max");
  }

  private static RunComparison withLaggingReplica(String command) throws ForkException {
    return withLaggingReplica("1h", at(6, command));
  }

  private static RunComparison withLaggingReplica(String faultLength, TimedCommand... commands)
      throws ForkException {
    String scenario =
        """
        name: lag
        duration: 30s
        topology: { nodes: [{ role: mysql, count: 2 }] }
        workloads: [{ name: orders, target: replicas, open: { rate: 20/s }, mix: { one: 1, write: 1 } }]
        timeline: [{ at: 5s, for: %s, fault: chaos replication stop --nodes mysql-1 }]
        """;
    RunRequest lagging = RunRequest.of(TestScenarios.read(scenario.formatted(faultLength)), 1);
    return compare(Fork.of(lagging, seconds(6), List.of(commands), List.of()));
  }

  private static List<String> gains(RunComparison comparison) {
    return comparison.measures().stream()
        .filter(each -> each.change() == Change.BETTER)
        .map(MeasureDifference::name)
        .toList();
  }

  private static Change changeOfAttempts(String command) throws ForkException {
    RunRequest failing = RunRequest.of(TestScenarios.read(FAILING_CALLS), 1);
    Fork fork = Fork.of(failing, seconds(6), List.of(at(6, command)), List.of());
    return compare(fork).measures().stream()
        .filter(each -> each.name().equals("attempt-success"))
        .findFirst()
        .orElseThrow()
        .change();
  }

  @Test
  void forkAtTheEndIsRejected() {
    assertThatThrownBy(() -> Fork.of(base, seconds(30), List.of(), List.of("beat")))
        .hasMessage(
            "the fork time must be at least 0s and before the end of the run at 30s, got 30s");
  }

  private static List<String> injections(Branch branch, String line) {
    return branch.report().timeline().stream()
        .map(TimelineEntry::text)
        .filter(text -> text.startsWith(line))
        .toList();
  }

  private static List<String> differences(Fork fork) throws ForkException {
    return compare(fork).timeline().stream().map(EventDifference::description).toList();
  }

  private static RunComparison compare(Fork fork) throws ForkException {
    return new ForkRunner(new Simulation(), List.of(), Runnable::run, Optional.empty())
        .compare(fork, () -> checkpoint -> {});
  }

  private static RunRequest group(TimedCommand... commands) {
    try {
      return new RunRequest(
          ScenarioReader.read("group.yaml", GROUP), 3, List.of(commands), OptionalLong.empty());
    } catch (ScenarioException e) {
      throw new AssertionError(e);
    }
  }

  private static TimedCommand at(long second, String line) {
    return new TimedCommand(seconds(second), line);
  }

  private static long seconds(long count) {
    return count * SimTime.SECOND;
  }
}
