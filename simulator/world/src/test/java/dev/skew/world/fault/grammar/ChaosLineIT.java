package dev.skew.world.fault.grammar;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeFault.DiskTrouble;
import dev.skew.world.fault.NodeSelector.Group;
import dev.skew.world.fault.QuarantineAct;
import dev.skew.world.fault.RaftAct;
import dev.skew.world.fault.spi.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChaosLineIT {

  @Test
  void writesAFaultInItsCanonicalSpelling() throws Exception {
    String line =
        chaos(new NodeFault.Disk(DiskTrouble.SLOW, Duration.ofMillis(400)))
            .on(Group.FOLLOWER)
            .lasting(Duration.ofSeconds(90))
            .toString();

    assertThat(line)
        .isEqualTo("chaos node disk --fault slow --latency 400ms --nodes follower --duration 1m30s")
        .isEqualTo(FaultGrammar.render(FaultGrammar.parse(line)));
  }

  @Test
  void writesFlagsInTheOrderOfTheCalls() {
    assertThat(chaos(QuarantineAct.class).with("lift", false).on("store-1").with("force", true))
        .hasToString("chaos node quarantine --node store-1 --force");
    assertThat(chaos(Fault.Workload.class).withOptional("name", "").with("factor", 2))
        .hasToString("chaos workload --factor 2");
  }

  @Test
  void joinsCommands() {
    ChaosLine move = chaos(RaftAct.MoveLeader.class);

    assertThat(move.on("a").then(move).on("b").then(Duration.ofSeconds(10), move.on("c")))
        .hasToString(
            "chaos raft move-leader --to a && chaos raft move-leader --to b"
                + " && sleep 10s && chaos raft move-leader --to c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "two words", "it's \"quoted\"", "a&&b", "--name", "tab\there"})
  void aValueStaysOneWord(String value) {
    List<Mistake> errors = new ArrayList<>();

    List<Words.Word> words =
        Words.split(chaos(Fault.Workload.class).with("name", value).toString(), errors);

    assertThat(errors).isEmpty();
    assertThat(words).map(Words.Word::text).containsExactly("chaos", "workload", "--name", value);
    assertThat(words.get(3).quoted()).isTrue();
  }

  @Test
  void rejectsWhatTheCommandDoesNotDeclare() {
    record Undeclared() implements Fault {}

    assertThatThrownBy(() -> chaos(NodeFault.Crash.class).withOptional("knid", ""))
        .hasMessage("chaos node crash has no flag --knid");
    assertThatThrownBy(() -> chaos(NodeFault.Crash.class).with("kind", false))
        .hasMessage("chaos node crash has no switch --kind");
    assertThatThrownBy(() -> chaos(Fault.Clear.class).on(Group.ALL))
        .hasMessage("chaos clear has no flag --nodes");
    assertThatThrownBy(() -> chaos(RaftAct.MoveLeader.class).lasting(Duration.ofSeconds(1)))
        .hasMessage("chaos raft move-leader has no flag --duration");
    assertThatThrownBy(() -> chaos(Undeclared.class)).hasMessageContaining("no system declares");
  }
}
