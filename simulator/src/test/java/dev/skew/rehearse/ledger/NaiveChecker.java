package dev.skew.rehearse.ledger;

import static dev.skew.rehearse.ledger.Replicas.ABSENT;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges every key of a store after every event, and forgets nothing. */
final class NaiveChecker implements HistoryObserver {

  private final Replicas replicas;
  private final Map<String, NaiveKey> keys = new TreeMap<>();
  private final Map<Long, Long> readStarts = new HashMap<>();
  private final Set<Long> staleReads = new TreeSet<>();
  private Optional<NodeId> leader = Optional.empty();
  private long acknowledgedCount;
  private long readCount;

  /** Orders all that happens, even within one instant. Odd steps lie just before a write. */
  private long step;

  NaiveChecker(Replicas replicas) {
    this.replicas = replicas;
  }

  /** Splits merged values, and names the absence of any. */
  static List<String> partsOf(List<String> values) {
    return values.isEmpty()
        ? List.of(ABSENT)
        : values.stream().flatMap(value -> Arrays.stream(value.split("\\|", -1))).toList();
  }

  @Override
  public void onInvoked(Invocation invocation) {
    inspect();
    step += 2;
    readStarts.put(invocation.id(), step);
    valuesOf(invocation.operation())
        .forEach((key, value) -> key(key).onBegun(invocation, value, step));
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    inspect();
    step += 2;
    for (String key : valuesOf(invocation.operation()).keySet()) {
      key(key).onEnded(invocation, completion, step);
      acknowledgedCount += completion.outcome() == Outcome.OK ? 1 : 0;
    }
    if (invocation.operation() instanceof Operation.Get get && completion.outcome() == Outcome.OK) {
      readCount++;
      List<String> values = partsOf(completion.values());
      long begun = Objects.requireNonNull(readStarts.get(invocation.id()));
      if (key(get.key()).onRead(values, begun, step)) {
        staleReads.add(invocation.id());
      }
    }
  }

  @Override
  public void onLateAnswer(Invocation invocation, Completion completion) {
    step += 2;
    for (String key : valuesOf(invocation.operation()).keySet()) {
      key(key).onAnswered(invocation, completion.outcome(), step);
    }
  }

  /** Called after each event. */
  void inspect() {
    if (!replicas.refresh()) {
      return;
    }
    step += 2;
    boolean hasNewLeader = replicas.leader().isPresent() && !replicas.leader().equals(leader);
    leader = replicas.leader();
    for (NaiveKey key : keys.values()) {
      key.onEvent(hasNewLeader, step);
    }
  }

  List<NaiveKey.Write> lost() {
    return collect(NaiveKey::lost);
  }

  List<NaiveKey.Write> everLost() {
    return collect(NaiveKey::everLost);
  }

  List<NaiveKey.Write> outOfReach() {
    return collect(NaiveKey::outOfReach);
  }

  long acknowledgedCount() {
    return acknowledgedCount;
  }

  long readCount() {
    return readCount;
  }

  /** The IDs of the reads. */
  Set<Long> staleReads() {
    return staleReads;
  }

  private List<NaiveKey.Write> collect(Function<NaiveKey, Stream<NaiveKey.Write>> writes) {
    return keys.values().stream().flatMap(writes).toList();
  }

  private NaiveKey key(String name) {
    return keys.computeIfAbsent(name, any -> new NaiveKey(name, replicas));
  }

  /** The values that an operation writes, by key. */
  private static Map<String, String> valuesOf(Operation operation) {
    Map<String, String> values = new TreeMap<>();
    if (operation instanceof Operation.Put put) {
      values.put(put.key(), put.value());
    } else if (operation instanceof Operation.CompareAndSet swap) {
      values.put(swap.key(), swap.value());
    } else if (operation instanceof Operation.Delete delete) {
      values.put(delete.key(), ABSENT);
    } else if (operation instanceof Operation.Transaction transaction) {
      transaction.puts().forEach(put -> values.put(put.key(), put.value()));
    }
    return values;
  }
}
