package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.world.fault.FakeScope;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.RecordingFaultTargets;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.node.NodeActor;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation, node selection and results of the {@code chaos raft} commands. */
class RaftActIT {

  /** The members of {@link RecordingFaultTargets}. */
  private static final String FIVE_MEMBERS =
      """
      name: group
      duration: 1m
      topology:
        nodes:
          - { role: etcd, count: 5 }
          - { role: client }
      """;

  private final RecordingFaultTargets world = new RecordingFaultTargets();
  private final List<String> sentCommands = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos raft move-leader --to etcd-1 |",
        "chaos raft step-down |",
        "chaos raft move-leader --to client-0 | etcdserver: bad leader transferee",
        "chaos raft promote --nodes client-0 | client-0 has role client and is not a"
            + " member of the consensus group",
        "chaos raft add-member --node client-0 | client-0 has role client and cannot"
            + " join the consensus group",
        "chaos raft remove-member --node client-0 | etcdserver: member not found",
        "chaos raft move-leader --to etcd-9 | unknown node \"etcd-9\"; did you mean" + " etcd-0?",
        "chaos raft step-down --nodes client-0 | client-0 has role client and is not"
            + " a member of the consensus group",
        "chaos node lie --what vote --probability 0.5 |",
        "chaos node lie --what vote --probability 0.5 --nodes etcd-1,client-0 |"
            + " client-0 has role client; only members of the consensus group can vote twice",
        "chaos node lie --probability 0.5 | Byzantine responses require nodes of role"
            + " store; the topology has none",
      })
  void infeasibleCommandsAreRejectedBeforeTheRun(String line, @Nullable String reason)
      throws FaultSyntaxException {
    List<String> refusals =
        Feasibility.refusals(FaultGrammar.parse(line), FakeScope.of(world.members()));

    assertThat(refusals).isEqualTo(reason == null ? List.of() : List.of(reason));
  }

  @Test
  void topologyWithoutAConsensusGroupIsReported() throws FaultSyntaxException {
    assertThat(
            Feasibility.refusals(
                FaultGrammar.parse("chaos raft step-down"), FakeScope.of(List.of())))
        .containsExactly("no consensus group: the topology has no nodes of role etcd");
  }

  @Test
  void toolOutputIsTraced() throws FaultSyntaxException {
    try (LiveRun run = startWithLeader()) {
      NodeId from = leader(run);
      NodeId to = world.member((from.index() + 1) % 5).id();
      attachWorld(run);

      world.nemesis().inject("1", FaultGrammar.parse("chaos raft move-leader --to " + to));
      run.advanceTo(10);

      assertThat(leader(run)).isEqualTo(to);
      assertThat(world.lines())
          .containsExactly(
              "0s fault-injected " + to,
              "0s act-done Leadership transferred from " + from + " to " + to);
      assertThat(world.nemesis().isDisrupting()).isFalse();
    }
  }

  @Test
  void allSelfDeclaredLeadersStepDownByDefault() throws FaultSyntaxException {
    try (LiveRun run = startWithLeader()) {
      NodeId paused = leader(run);
      run.perform("chaos node pause --nodes leader");
      run.advanceTo(15);
      NodeId successor = leader(run);
      attachWorld(run);

      world.nemesis().inject("1", FaultGrammar.parse("chaos raft step-down"));
      run.advanceTo(16);

      NodeActor.Terminate terminate = new NodeActor.Terminate(SimTime.SECOND);
      assertThat(successor).isNotEqualTo(paused);
      assertThat(sentCommands)
          .containsExactlyInAnyOrder(terminate + " " + paused, terminate + " " + successor);
    }
  }

  @Test
  void stepDownIsRefusedWithoutALeader() throws FaultSyntaxException {
    performWithoutLeader("chaos raft step-down");

    assertThat(world.lines())
        .containsExactly("1s fault-refused no member reports itself as leader");
    assertThat(sentCommands).isEmpty();
  }

  @Test
  void refusedCommandHasNoEffect() throws FaultSyntaxException {
    performWithoutLeader("chaos raft move-leader --to etcd-1");

    assertThat(world.lines())
        .containsExactly(
            "1s fault-refused no leader endpoint given at [etcd-0 etcd-1 etcd-2 etcd-3 etcd-4]");
    assertThat(sentCommands).isEmpty();
  }

  private void performWithoutLeader(String line) throws FaultSyntaxException {
    try (LiveRun run = startWithLeader()) {
      run.perform("chaos node crash --nodes majority");
      run.advanceTo(15);
      attachWorld(run);

      world.schedule(TimelineEntry.at(Duration.ofSeconds(1), FaultGrammar.parse(line)));
      world.run();
      run.advanceTo(25);
    }
  }

  /** Connects the recorded world's commands to a running group. */
  private void attachWorld(LiveRun run) {
    world.provide(run.cluster());
    world.provide(run.cluster().deployment(EtcdSystem.ROLE));
    run.onCommand((node, command) -> sentCommands.add(command + " " + node));
  }

  private static LiveRun startWithLeader() {
    LiveRun run = new LiveRun(FIVE_MEMBERS);
    run.advanceTo(5);
    return run;
  }

  private static NodeId leader(LiveRun run) {
    return run.cluster().deployment(EtcdSystem.ROLE).leader().orElseThrow();
  }
}
