package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.mysql.fault.MysqlReason;
import dev.skew.world.fault.FakeScope;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.RecordingFaultTargets;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.node.NodeActor;
import dev.skew.world.replica.ReplicaOrder;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing, execution and validation of the replication commands. */
class ReplicationFaultIT {

  private static final String FOUR_SERVERS =
      """
      name: replicas
      duration: 1m
      topology:
        nodes:
          - { role: mysql, count: 4 }
      """;

  private static final List<FaultTargets.Member> SERVERS =
      TestScenarios.read(FOUR_SERVERS).topology().members();

  private final List<String> delivered = new ArrayList<>();
  private final List<String> refusals = new ArrayList<>();

  @Test
  void throttleExampleOfTheChaosMenuParses() throws FaultSyntaxException {
    FaultCommand command = command("chaos throttle replication --latency 10s --replicas 2");

    assertThat(command)
        .isEqualTo(
            FaultCommand.of(
                new ReplicationFault.Throttle(Duration.ofSeconds(10)),
                new NodeSelector(new NodeSelector.Count(2), null, null)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos throttle replication --latency 10s --replicas 2 --duration 1m",
        "chaos throttle replication --latency 500ms --replicas all",
        "chaos replication stop --thread io --nodes mysql-1,mysql-2 --duration 30s",
        "chaos replication start --nodes all",
        "chaos replication promote --node mysql-1",
        "chaos replication promote --force --node mysql-1",
        "chaos replication follow --source mysql-1 --force --nodes mysql-0",
        "chaos replication read-only --nodes mysql-0",
        "chaos replication read-only --off --nodes mysql-0",
        "chaos replication rebuild --nodes mysql-2"
      })
  void commandsRoundTrip(String line) throws FaultSyntaxException {
    assertThat(FaultGrammar.render(command(line))).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos replication promote --node 2",
        "chaos replication promote --node mysql-1,mysql-2",
        "chaos replication promote",
        "chaos replication follow --nodes mysql-0",
        "chaos throttle replication --replicas 2",
        "chaos replication promote --node mysql-1 --duration 5s"
      })
  void missingOrExtraArgumentsAreRejected(String line) {
    assertThat(
            catchThrowableOfType(FaultSyntaxException.class, () -> FaultGrammar.parse(line))
                .mistakes())
        .hasSize(1);
  }

  @Test
  void selectorMatchesOnlyReplicas() {
    schedule(1, "chaos throttle replication --latency 10s --replicas all");

    assertThat(delivered)
        .containsExactly("throttle mysql-1 10s", "throttle mysql-2 10s", "throttle mysql-3 10s");
  }

  @Test
  void lastThrottleWinsAndThePreviousOneIsRestored() {
    schedule(
        6,
        "chaos throttle replication --latency 10s --replicas mysql-1 --duration 5s",
        "chaos throttle replication --latency 0s --replicas mysql-1 --duration 2s");

    assertThat(delivered)
        .containsExactly(
            "throttle mysql-1 10s",
            "throttle mysql-1 0s",
            "throttle mysql-1 10s",
            "throttle mysql-1 as usual");
  }

  @Test
  void throttleThatEndsBeforeALaterOneIsNotRestored() {
    schedule(
        5,
        "chaos throttle replication --latency 10s --replicas mysql-1 --duration 2s",
        "chaos throttle replication --latency 5s --replicas mysql-1 --duration 3s");

    assertThat(delivered)
        .containsExactly(
            "throttle mysql-1 10s",
            "throttle mysql-1 5s",
            "throttle mysql-1 5s",
            "throttle mysql-1 as usual");
  }

  @Test
  void threadsThatWereStoppedStartAgainAtTheEnd() {
    schedule(5, "chaos replication stop --thread sql --nodes mysql-1 --duration 2s");

    assertThat(delivered).containsExactly("Stop[thread=SQL] mysql-1", "Start[thread=SQL] mysql-1");
  }

  @Test
  void aStartEndsTheStopOfTheThreadsThatItStarts() {
    schedule(
        6,
        "chaos replication stop --thread sql --nodes mysql-1 --duration 3s",
        "chaos replication start --thread io --nodes mysql-1",
        "chaos replication start --nodes mysql-1");

    assertThat(delivered)
        .containsExactly(
            "Stop[thread=SQL] mysql-1",
            "Start[thread=IO] mysql-1",
            "Start[thread=IO] mysql-1",
            "Start[thread=SQL] mysql-1");
  }

  @Test
  void refusedCommandHasNoEffect() {
    schedule(2, "chaos node crash --nodes mysql-0", "chaos replication promote --node mysql-1");

    assertThat(delivered).isEmpty();
    assertThat(refusals)
        .containsExactly(MysqlReason.SWITCHOVER_NEEDS_PRIMARY.with("mysql-0").text());
  }

  @Test
  void topologyWithoutReplicasIsRejectedBeforeTheRun() throws FaultSyntaxException {
    FaultScript script =
        FaultGrammar.parse("chaos throttle replication --latency 10s --replicas 2");

    assertThat(Feasibility.refusals(script, FakeScope.of(SERVERS))).isEmpty();
    assertThat(
            Feasibility.refusals(
                script, FakeScope.of(List.of(new RecordingFaultTargets().member(0)))))
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "chaos replication follow --source mysql-9 --nodes mysql-1, unknown MySQL"
        + " server \"mysql-9\"",
    "chaos replication promote --node db-0, 'db-0 has role service; replication"
        + " commands apply only to MySQL servers'",
    "chaos store timeout --factor 2, no quorum store"
  })
  void infeasibleCommandsAreRejectedBeforeTheRun(String line, String reason)
      throws FaultSyntaxException {
    List<FaultTargets.Member> members = new ArrayList<>(SERVERS);
    members.add(new FaultTargets.Member(new NodeId(9, "db-0"), "service", new Region("local")));

    assertThat(Feasibility.refusals(FaultGrammar.parse(line), FakeScope.of(members)))
        .singleElement()
        .satisfies(refusal -> assertThat(refusal).startsWith(reason));
  }

  /** Performs one line per second on running servers, and runs for {@code seconds} in total. */
  private void schedule(int seconds, String... lines) {
    int booted = 5;
    try (LiveRun run = new LiveRun(FOUR_SERVERS)) {
      run.cluster()
          .trace()
          .on(FaultEvent.Refused.class, (atNanos, refused) -> refusals.add(refused.reason()));
      run.onCommand(this::record);
      for (int i = 0; i < lines.length; i++) {
        run.advanceTo(booted + i);
        run.perform(lines[i]);
      }
      run.advanceTo(booted + seconds);
    }
  }

  private void record(NodeId node, NodeActor.Command command) {
    if (!(command instanceof NodeActor.Deliver delivery)) {
      return;
    }
    if (delivery.message() instanceof ReplicaOrder.Delay delay) {
      delivered.add(
          "throttle " + node + " " + Quantities.duration(Duration.ofNanos(delay.nanos())));
    } else if (delivery.message() instanceof ReplicaOrder.UsualDelay) {
      delivered.add("throttle " + node + " as usual");
    } else if (!(delivery.message() instanceof ServerOrder.WriteHeartbeat)) {
      delivered.add(delivery.message() + " " + node);
    }
  }

  private static FaultCommand command(String line) throws FaultSyntaxException {
    return FaultGrammar.parse(line).steps().get(0).command();
  }
}
