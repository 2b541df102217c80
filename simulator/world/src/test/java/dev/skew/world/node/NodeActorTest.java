package dev.skew.world.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.pekko.MessageCoverage;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class NodeActorTest {

  private static final Map<Class<?>, ?> VALUES =
      Map.of(
          NodeId.class,
          MachineFixture.PEER,
          Channel.class,
          Channel.RAFT_MESSAGE,
          WireMessage.class,
          new MachineFixture.Numbered(1),
          Object.class,
          "token");

  @Test
  void handlesEveryKindOfCommand() throws ReflectiveOperationException {
    MachineFixture fixture = MachineFixture.running();

    List<String> unhandled =
        MessageCoverage.unhandled(fixture.actors, fixture.machine, NodeActor.Command.class, VALUES);

    assertThat(MessageCoverage.kindsOf(NodeActor.Command.class)).hasSizeGreaterThanOrEqualTo(12);
    assertThat(unhandled).isEmpty();
  }

  @Test
  void unhandledCommandsAreDetected() throws ReflectiveOperationException {
    MachineFixture fixture = MachineFixture.running();
    ActorRef<NodeActor.Command> incomplete =
        fixture.actors.spawn(
            Behaviors.receive(NodeActor.Command.class)
                .onMessage(NodeActor.Start.class, start -> Behaviors.same())
                .build(),
            "deaf");

    List<String> unhandled =
        MessageCoverage.unhandled(fixture.actors, incomplete, NodeActor.Command.class, VALUES);

    assertThat(unhandled)
        .contains("Deliver", "Crash", "Processor")
        .doesNotContain("Start")
        .hasSize(MessageCoverage.kindsOf(NodeActor.Command.class).size() - 1);
  }
}
