package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scene.WriteTrace.Copy;
import dev.skew.world.network.Channel;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.EntryList;
import dev.skew.world.raft.Payload;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WriteReaderTest {

  private static final NodeId LEADER = new NodeId(0, "etcd-0");
  private static final NodeId NEAR = new NodeId(1, "etcd-1");
  private static final NodeId FAR = new NodeId(2, "etcd-2");

  private final WriteReader reader = new WriteReader(100);

  /** Delivers an append with the commit index and one entry, or none for index 0. */
  private void append(NodeId to, long index, long commit, long sent, long arrived) {
    EntryList entries =
        index == 0
            ? EntryList.EMPTY
            : EntryList.of(List.of(new Entry(1, index, Payload.NoOp.INSTANCE)));
    RaftMessage message = new RaftMessage.AppendEntries(1, index - 1, 1, commit, entries);
    reader.read(new MessageDelivered(LEADER, to, Channel.RAFT_APPEND, message, sent), arrived);
  }

  private void accept(NodeId from, long index, long sent, long arrived) {
    RaftMessage message = new RaftMessage.AppendResponse(1, index, false, 0, 0);
    reader.read(new MessageDelivered(from, LEADER, Channel.RAFT_MESSAGE, message, sent), arrived);
  }

  @Test
  void quorumTimeIsTheLeadersCommitNotTheLastAcknowledgment() {
    append(NEAR, 7, 6, 100, 110);
    accept(NEAR, 7, 111, 120);
    append(NEAR, 0, 7, 120, 130);
    append(FAR, 7, 6, 100, 150);
    accept(FAR, 7, 151, 200);

    assertThat(reader.latest())
        .containsExactly(
            new WriteTrace(
                LEADER,
                "entry 7",
                100,
                OptionalLong.of(120),
                List.of(
                    new Copy(NEAR, 100, 110, OptionalLong.of(120)),
                    new Copy(FAR, 100, 150, OptionalLong.of(200)))));
  }

  @Test
  void partiallyObservedWriteIsOmitted() {
    append(NEAR, 7, 6, 99, 110);
    accept(NEAR, 7, 111, 120);
    append(NEAR, 0, 7, 120, 130);

    assertThat(reader.latest()).isEmpty();
  }

  @Test
  void fullyAcknowledgedWriteIsPreferredToALaterOne() {
    append(NEAR, 7, 6, 100, 110);
    accept(NEAR, 7, 111, 120);
    append(NEAR, 8, 7, 125, 135);
    append(FAR, 8, 8, 140, 150);

    assertThat(reader.latest()).extracting(WriteTrace::subject).containsExactly("entry 7");
  }
}
