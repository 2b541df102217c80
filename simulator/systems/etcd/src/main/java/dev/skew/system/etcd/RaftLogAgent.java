package dev.skew.system.etcd;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.table.Machine;
import dev.skew.observe.table.RowStore;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSchema;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Fills {@code raft_log} with each member's {@code etcdctl endpoint status}. */
final class RaftLogAgent implements TableAgent {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "raft_log",
          "Raft log position of each etcd member (etcdctl endpoint status), one row per poll.",
          time("time", "poll time"),
          text("node_id", "member name"),
          number("term", "current term"),
          number("log_index", "index of the last log entry"),
          number("committed_index", "highest index known to be committed"),
          number("applied_index", "highest index applied to the state machine"),
          flag("is_leader", "whether the member considers itself the leader"),
          text("leader_id", "current leader according to the member; NULL if it has none"));

  private final RowStore rows = new RowStore(SCHEMA);

  @Override
  public List<Table> tables() {
    return List.of(rows);
  }

  @Override
  public void sample(Machine machine, long atNanos, long nowNanos) {
    if (!machine.answers() || !(machine.process() instanceof EtcdServer server)) {
      return;
    }
    RaftState state = server.state();
    NodeId leader = state.leader();
    rows.time(nowNanos)
        .text(machine.id().name())
        .number(state.term())
        .number(state.lastIndex())
        .number(state.commit())
        .number(server.appliedIndex())
        .flag(state.isLeader())
        .text(leader == null ? null : leader.name())
        .endRow();
  }
}
