package dev.skew.rehearse.ledger;

import static dev.skew.rehearse.ledger.Replicas.ABSENT;

import dev.skew.rehearse.ledger.Replicas.Copy;
import dev.skew.rehearse.ledger.Replicas.Standing;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The definitions of a lost write and a stale read, applied to one key. Times are in steps. */
final class NaiveKey {

  private static final long NEVER = Long.MAX_VALUE;

  /** A write or deletion of the key. */
  static final class Write {
    final String key;
    final Invocation invocation;
    final String value;
    final long begun;

    /** The contents that a leader's table has had while it had this write. */
    final Set<Integer> tables = new HashSet<>();

    /** The values of the key in these tables. */
    final Set<String> heirs = new HashSet<>();

    /** The places that have its data. */
    final Set<String> holders = new HashSet<>();

    /** What the store answered, even if the client had given up by then. */
    Outcome answer = Outcome.UNKNOWN;

    long answered = NEVER;
    long ended = NEVER;
    long endedNanos;
    boolean isAcknowledged;
    long firstLost = NEVER;
    boolean isLost;

    Write(String key, Invocation invocation, String value, long begun) {
      this.key = key;
      this.invocation = invocation;
      this.value = value;
      this.begun = begun;
    }

    boolean isDeletion() {
      return value.equals(ABSENT);
    }
  }

  private final String name;
  private final Replicas replicas;
  private final Map<Long, Write> writes = new LinkedHashMap<>();
  private final Map<String, Long> takenEffect = new HashMap<>();

  private List<Copy> copies;

  NaiveKey(String name, Replicas replicas) {
    this.name = name;
    this.replicas = replicas;
    this.copies = replicas.copiesOf(name);
  }

  void onBegun(Invocation invocation, String value, long step) {
    List<Copy> serving = copiesThatAre(Standing.SERVING);
    abandonedValues()
        .filter(old -> !serving.isEmpty())
        .filter(old -> serving.stream().allMatch(copy -> copy.values().contains(old)))
        .forEach(old -> onTakenEffect(old, step - 1));
    writes.put(invocation.id(), new Write(name, invocation, value, step));
    judge(step);
  }

  void onEnded(Invocation invocation, Completion completion, long step) {
    Write write = Objects.requireNonNull(writes.get(invocation.id()));
    write.ended = step;
    write.endedNanos = completion.atNanos();
    write.isAcknowledged = completion.outcome() == Outcome.OK;
    onAnswered(invocation, completion.outcome(), step);
  }

  void onAnswered(Invocation invocation, Outcome answer, long step) {
    Write write = Objects.requireNonNull(writes.get(invocation.id()));
    if (write.answer == Outcome.UNKNOWN && answer != Outcome.UNKNOWN) {
      write.answer = answer;
      write.answered = step;
    }
    if (answer == Outcome.OK) {
      onTakenEffect(write.value, step);
    }
    judge(step);
  }

  /** Returns whether the read is stale. */
  boolean onRead(List<String> values, long begun, long step) {
    values.forEach(value -> onTakenEffect(value, step));
    return acknowledged().anyMatch(write -> write.ended < begun && areOlder(values, write));
  }

  void onEvent(boolean hasNewLeader, long step) {
    List<Copy> before = copies;
    copies = replicas.copiesOf(name);
    for (Replicas.Table table : replicas.tables()) {
      if (table.isMixed() && !valuesIn(table, before).equals(valuesIn(table, copies))) {
        // A value from a server that had the write has rightly replaced it.
        writes.values().stream()
            .filter(write -> table.authorContents().filter(write.tables::contains).isEmpty())
            .forEach(write -> write.holders.remove(table.place()));
      }
    }
    if (hasNewLeader) {
      List<Copy> others = copiesThatAre(Standing.OVERRULED);
      abandonedValues()
          .filter(old -> others.stream().anyMatch(copy -> copy.values().contains(old)))
          .forEach(old -> onTakenEffect(old, step));
    }
    judge(step);
  }

  /**
   * A place has the data of a write once it has its value, or is a copy of a leader that had the
   * write. It keeps the data through later writes, until it is older than the write.
   */
  private void followData(Write write) {
    for (Replicas.Table table : replicas.tables()) {
      List<String> values = valuesIn(table, copies);
      boolean showsWrite =
          values.contains(write.value)
              && (!write.isDeletion() || (table.takesWrites() && write.ended == NEVER));
      boolean isCopy =
          table.contents() != Replicas.Table.EMPTY
              && write.tables.contains(table.contents())
              && (table.isAstray()
                  || (!table.takesWrites() && (!write.isLost || replicas.awaitsLeader())));
      if (areOlder(values, write)) {
        write.holders.remove(table.place());
      } else if (showsWrite || isCopy) {
        write.holders.add(table.place());
      }
      if (table.takesWrites() && write.holders.contains(table.place())) {
        write.tables.add(table.contents());
        write.heirs.addAll(values);
      }
    }
  }

  private static List<String> valuesIn(Replicas.Table table, List<Copy> all) {
    return valuesOf(all.stream().filter(copy -> copy.place().equals(table.place()))).stream()
        .distinct()
        .toList();
  }

  private static List<String> valuesOf(Stream<Copy> some) {
    return some.flatMap(copy -> copy.values().stream()).toList();
  }

  private void judge(long step) {
    writes.values().forEach(this::followData);
    List<Copy> counting = copiesThatAre(Standing.SERVING, Standing.WAITING, Standing.STOPPED);
    if (counting.isEmpty()) {
      return; // a restore has yet to write the data of the new cluster
    }
    for (Write write : acknowledged().toList()) {
      if (areOlder(valuesOf(counting.stream()), write)) {
        lose(write, step);
      } else if (write.firstLost != NEVER && !replicas.awaitsLeader()) {
        reconsider(write, step);
      }
    }
  }

  /** A server on another branch, which would have kept the write, can bring it back. */
  private void lose(Write write, long step) {
    write.isLost = true;
    if (write.firstLost == NEVER) {
      write.firstLost = step;
      replicas.tables().stream()
          .filter(table -> table.isAstray() && !table.isLagging())
          .filter(table -> !areOlder(valuesIn(table, copies), write))
          .forEach(table -> write.holders.add(table.place()));
    }
  }

  /** A write that has been lost is back on a leader only for as long as the leader has its data. */
  private void reconsider(Write write, long step) {
    List<Copy> serving = copiesThatAre(Standing.SERVING);
    boolean isBack = serving.stream().anyMatch(copy -> hasData(copy, write));
    if (replicas.leader().isEmpty()) {
      write.isLost &= !isBack;
    } else if (isBack) {
      write.isLost = false;
      write.holders.add(serving.get(0).place());
      followData(write);
    } else {
      lose(write, step);
    }
  }

  /** A value that had taken effect before the loss is no later write. */
  private boolean hasData(Copy copy, Write write) {
    return copy.values().stream()
        .filter(value -> takenEffectOf(value) > write.begun)
        .anyMatch(
            value ->
                takenEffectOf(value) <= write.firstLost
                    || write.holders.contains(copy.place())
                    || (write.heirs.contains(value) && hasBeenLost(value)));
  }

  private boolean hasBeenLost(String value) {
    return everLost().anyMatch(each -> !each.isDeletion() && each.value.equals(value));
  }

  private boolean areOlder(List<String> values, Write write) {
    boolean mayBeDeleted =
        replicas.deletesOnlySeenValues(name) && takenEffectOf(ABSENT) > write.begun;
    return !mayBeDeleted && values.stream().allMatch(value -> takenEffectOf(value) < write.begun);
  }

  /** Absence is the value of the latest deletion. */
  private long takenEffectOf(String value) {
    if (!value.equals(ABSENT)) {
      return takenEffect.getOrDefault(value, NEVER);
    }
    return writes.values().stream()
        .filter(each -> each.isDeletion() && each.answer != Outcome.FAILED)
        .mapToLong(deletion -> deletion.answered)
        .max()
        .orElse(-1);
  }

  private void onTakenEffect(String value, long step) {
    takenEffect.putIfAbsent(value, step);
  }

  /** The values whose clients have given up. */
  private Stream<String> abandonedValues() {
    return writes.values().stream()
        .filter(each -> each.ended != NEVER && !each.isAcknowledged)
        .map(each -> each.value);
  }

  private List<Copy> copiesThatAre(Standing... standings) {
    return copies.stream().filter(copy -> List.of(standings).contains(copy.standing())).toList();
  }

  private Stream<Write> acknowledged() {
    return writes.values().stream()
        .filter(each -> each.isAcknowledged)
        .filter(each -> !(each.isDeletion() && replicas.deletesOnlySeenValues(name)));
  }

  Stream<Write> lost() {
    return acknowledged().filter(write -> write.isLost);
  }

  Stream<Write> everLost() {
    return acknowledged().filter(write -> write.firstLost != NEVER);
  }

  Stream<Write> outOfReach() {
    List<Copy> running = copiesThatAre(Standing.SERVING, Standing.WAITING);
    return acknowledged()
        .filter(write -> !write.isLost)
        .filter(write -> running.stream().allMatch(copy -> areOlder(copy.values(), write)));
  }
}
