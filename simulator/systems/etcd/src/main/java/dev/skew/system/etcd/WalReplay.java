package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.cluster.OperatorConsole;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.RaftLog;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resubmits, one at a time, the writes in a member's WAL that conflict with the leader's log. Each
 * becomes a compare-and-set on the key's previous value, so keys that have changed since are not
 * overwritten.
 */
final class WalReplay {

  private final NodeId node;
  private final NodeId leader;
  private final RaftLog log;
  private final EtcdServer server;
  private final List<Entry> conflicting;
  private final ArrayDeque<Operation> pending = new ArrayDeque<>();
  private final Map<String, Optional<String>> expected = new HashMap<>(); // never iterated
  private final Set<String> changed = new HashSet<>(); // never iterated
  private int proposed;
  private int skipped;
  private int unsupported;

  /**
   * @param appended all entries of the node's WAL, in append order
   */
  WalReplay(NodeId node, List<Entry> appended, NodeId leader, ConsensusGroup group) {
    this.node = node;
    this.leader = leader;
    this.server = Objects.requireNonNull(group.server(leader));
    this.log = server.state().log();
    this.conflicting =
        appended.stream()
            .filter(entry -> EtcdEntries.operationOf(entry.payload()) != null)
            .filter(this::isConflicting)
            .toList();
  }

  /** An entry that the leader has compacted is assumed to match. */
  private boolean isConflicting(Entry entry) {
    long index = entry.index();
    if (index < log.firstIndex()) {
      return false;
    }
    return index > log.lastIndex() || !log.entryAt(index).isSameAs(entry);
  }

  /** The reason to reject the replay, if there is nothing to replay. */
  Optional<Reason> refusal() {
    return conflicting.isEmpty()
        ? Optional.of(EtcdReason.NOTHING_TO_REPLAY.with(leader, node))
        : Optional.empty();
  }

  void run(OperatorConsole console, Answer answer) {
    long forkIndex = conflicting.get(0).index();
    for (Entry entry : conflicting) {
      forkIndex = Math.min(forkIndex, entry.index());
    }
    for (Operation operation : operationsFrom(forkIndex)) {
      changed.addAll(operation.keys());
    }
    conflicting.forEach(
        entry -> pending.add(Objects.requireNonNull(EtcdEntries.operationOf(entry.payload()))));
    replayNext(console, answer);
  }

  /** The client operations in the leader's log from an index on. */
  private List<Operation> operationsFrom(long from) {
    List<Operation> operations = new ArrayList<>();
    for (long index = Math.max(from, log.firstIndex()); index <= log.lastIndex(); index++) {
      Operation operation = EtcdEntries.operationOf(log.entryAt(index).payload());
      if (operation != null) {
        operations.add(operation);
      }
    }
    return operations;
  }

  private void replayNext(OperatorConsole console, Answer answer) {
    while (!pending.isEmpty()) {
      Operation operation = pending.removeFirst();
      Operation.CompareAndSet guarded = toCompareAndSet(operation);
      if (guarded != null) {
        submit(guarded, console, answer);
        return;
      }
    }
    answer.onAnswer(
        /* done= */ true,
        EtcdReason.WAL_REPLAYED.with(
            conflicting.size(), node, leader, proposed, skipped, unsupported));
  }

  /** The write as a compare-and-set, or null if it must be skipped. */
  private Operation.@Nullable CompareAndSet toCompareAndSet(Operation operation) {
    if (!(operation instanceof Operation.Put) && !(operation instanceof Operation.CompareAndSet)) {
      unsupported++;
      return null;
    }
    String key = operation.keys().get(0);
    if (changed.contains(key)) {
      skipped++;
      return null;
    }
    String current =
        expected
            .computeIfAbsent(key, unseen -> Optional.ofNullable(server.valueOf(unseen)))
            .orElse(null);
    if (operation instanceof Operation.CompareAndSet original) {
      if (!Objects.equals(original.expected(), current)) {
        skipped++;
        return null;
      }
      return original;
    }
    return new Operation.CompareAndSet(key, current, ((Operation.Put) operation).value());
  }

  private void submit(Operation.CompareAndSet write, OperatorConsole console, Answer answer) {
    console.ask(
        leader,
        id -> new ClientRequest(id, write, "", write.value().length()),
        Reason.NONE,
        (done, text) -> {
          if (done) {
            proposed++;
            expected.put(write.key(), Optional.of(write.value()));
          } else {
            skipped++;
            changed.add(write.key());
          }
          replayNext(console, answer);
        });
  }
}
