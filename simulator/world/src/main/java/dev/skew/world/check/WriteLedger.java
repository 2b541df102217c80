package dev.skew.world.check;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Derivation;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides what becomes of each acknowledged write of one data store, while the run goes on.
 *
 * <p>A value is <i>older</i> than a write if it had taken effect before that write began ({@link
 * ValueTimes}). A write is kept, or rightly replaced, as long as some copy that counts is not older
 * than it. It is lost at the moment when all of them are, and stays lost whatever clients write
 * afterward. Only the return of the lost data undoes a loss ({@link KeyLosses}). A write that only
 * stopped servers have at the end is out of reach.
 *
 * <p>For example, a primary acknowledges x=2 after x=1, and fails over to a replica that has x=1.
 * The ledger compares the two at the promotion, so a later x=3 does not hide the loss.
 *
 * <p>The copies of a key are read when a write of it begins and when it is acknowledged. The store
 * reports each other moment at which they can become older: see {@link #onNewLeader}, {@link
 * #review} and {@link #onCopyChanged}.
 */
public final class WriteLedger {

  /** A key with fewer writes keeps them all, whatever the limit. */
  private static final int MIN_PER_KEY = 64;

  private static final int KEY_BYTES = 500;
  private static final int WRITE_BYTES = 48;

  private final WriteLog log;
  private final DataCopies copies;
  private final int limit;
  private final List<KeyAccount> accounts = new ArrayList<>(); // by the key's number in the log
  private final List<LedgerListener> listeners = new ArrayList<>();
  private final Map<LossCause, Long> lossesByCause = new EnumMap<>(LossCause.class);
  private long acknowledgedCount;
  private long retainedCount;

  /**
   * @param limit the number of writes above which the oldest are forgotten
   */
  WriteLedger(WriteLog log, DataCopies copies, int limit) {
    this.log = log;
    this.copies = copies;
    this.limit = limit;
  }

  public void listen(LedgerListener listener) {
    listeners.add(listener);
  }

  DataCopies copies() {
    return copies;
  }

  /** The number of acknowledged writes so far. */
  public long acknowledgedCount() {
    return acknowledgedCount;
  }

  /** The number of writes that are lost now. */
  public long lostCount() {
    return lossesByCause.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The number of writes that are lost now, for each cause that has any. */
  public Map<LossCause, Long> lossesByCause() {
    return Collections.unmodifiableMap(lossesByCause);
  }

  /** The lost writes in the order of their loss, without those beyond the retention. */
  public List<LostWrite> losses() {
    return accounts.stream()
        .flatMap(account -> account.losses().stream())
        .sorted(
            Comparator.comparingLong(LostWrite::atNanos)
                .thenComparingLong(each -> each.write().acknowledgedNanos()))
        .toList();
  }

  /** The writes that only stopped servers have now. */
  public List<AcknowledgedWrite> outOfReach() {
    List<AcknowledgedWrite> found = new ArrayList<>();
    for (KeyAccount account : accounts) {
      String key = account.writes.key;
      List<List<String>> serving = copies.serving(key);
      if (account.isJudged() && !isCoveredByAny(account, serving)) {
        found.addAll(
            account.keptAfter(account.times.ofNewest(concat(serving, copies.pending(key)))));
      }
    }
    return found;
  }

  /** The kept writes that none of the given copies of their key has. */
  public List<AcknowledgedWrite> missingFrom(Function<String, List<List<String>>> copiesOfKey) {
    List<AcknowledgedWrite> found = new ArrayList<>();
    for (KeyAccount account : accounts) {
      List<List<String>> given = copiesOfKey.apply(account.writes.key);
      if (account.isJudged() && !isCoveredByAny(account, given)) {
        found.addAll(account.keptAfter(account.times.ofNewest(given)));
      }
    }
    return found;
  }

  /** A server has stopped or started, or its data has been erased or replaced. */
  public void review(long atNanos, LossCause cause) {
    for (KeyAccount account : accounts) {
      if (account.acknowledgedCount() > 0) {
        decide(account, copies.serving(account.writes.key), atNanos, cause);
        doubtAbandonedDeletions(account);
      }
    }
  }

  /** A server has begun to lead. Call it before the store applies another write. */
  public void onNewLeader(long atNanos, LossCause cause) {
    HistoryMark leader = copies.leaderHistory().orElseThrow();
    for (KeyAccount account : accounts) {
      if (account.writes.hasTimedOut) {
        for (DataCopies.Disregarded copy : copies.disregarded(account.writes.key)) {
          copy.values().forEach(value -> account.times.onStored(value, atNanos));
        }
      }
      if (account.hasLosses() || account.hasReturnedWrites()) {
        List<String> copy = leadersFinalCopy(account.writes.key);
        lose(account, account.removeGoneAgain(copy, leader), atNanos, cause);
        account
            .restoreByValues(atNanos, List.of(copy), Optional.of(leader))
            .forEach(this::onRestored);
        account.restoreByLeader(atNanos, copy, leader).forEach(this::onRestored);
      }
    }
    review(atNanos, cause);
  }

  /**
   * A server whose copies count has replaced or dropped one.
   *
   * @param remaining what that server now serves for the key, if it serves the key at all
   */
  public void onCopyChanged(long atNanos, String key, Optional<List<String>> remaining) {
    WriteLog.KeyWrites writes = log.find(key);
    if (writes == null) {
      return; // no client of the history has used the key
    }
    KeyAccount account = accountOf(writes);
    if (remaining.isPresent() && remaining.get().isEmpty()) {
      account.times.onRemoved(atNanos);
    }
    if (account.hasLosses() || remaining.isEmpty() || !account.isCoveredBy(remaining.get())) {
      decide(account, copies.serving(key), atNanos, LossCause.DISCARDED);
    }
    if (remaining.isEmpty()) {
      doubtAbandonedDeletions(account);
    }
  }

  /**
   * An operator has written a key with a tool whose requests are not in the history.
   *
   * @param value empty for a deletion
   */
  public void onOperatorWrite(AcknowledgedWrite write, Optional<String> value) {
    KeyAccount account = accountOf(log.of(write.key()));
    account.times.onWritten(value, write.acknowledgedNanos());
    acknowledge(account, write, value);
  }

  /** Follows the history. It must be notified after the log, and after the check of reads. */
  Checker bookkeeper() {
    return new Checker() {
      /** The ID of each write in flight that stores only a fencing token. Never iterated. */
      private final Set<Long> withoutData = new HashSet<>();

      @Override
      public void onDerived(Invocation write, Derivation derivation) {
        if (!derivation.isUpdate()) {
          withoutData.add(write.id());
        }
      }

      @Override
      public void onInvoked(Invocation invocation) {
        List<KnownWrite> writes = log.writesOf(invocation);
        for (int i = 0; i < writes.size(); i++) {
          onBegun(writes.get(i));
        }
      }

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        boolean storesOnlyToken = !withoutData.isEmpty() && withoutData.remove(invocation.id());
        if (completion.outcome() == Outcome.OK && !storesOnlyToken) {
          onSucceeded(invocation, completion);
        }
      }

      @Override
      public long estimatedBytes() {
        return (long) accounts.size() * KEY_BYTES + retainedCount * WRITE_BYTES;
      }
    };
  }

  /** A value that every serving copy has before a write begins is older than that write. */
  private void onBegun(KnownWrite write) {
    KeyAccount account = accountOf(write.keyWrites);
    account.times.onInvoked(write.value);
    List<List<String>> serving = copies.serving(write.keyWrites.key);
    if (serving.isEmpty()) {
      return;
    }
    if (account.mayHaveAbandonedValue()) {
      noteCommonValues(account, serving, write.startNanos - 1);
    }
    decide(account, serving, write.startNanos, LossCause.ROLLED_BACK);
  }

  private static void noteCommonValues(
      KeyAccount account, List<List<String>> copies, long atNanos) {
    for (String value : copies.get(0)) {
      if (account.times.isOpen(value) && copies.stream().allMatch(each -> each.contains(value))) {
        account.times.onStored(value, atNanos);
      }
    }
  }

  private void onSucceeded(Invocation invocation, Completion completion) {
    if (invocation.operation() instanceof Operation.Get get) {
      judgeRead(accountOf(log.of(get.key())), invocation, completion.values());
      return;
    }
    List<KnownWrite> writes = log.writesOf(invocation);
    for (int i = 0; i < writes.size(); i++) {
      KnownWrite write = writes.get(i);
      acknowledge(
          accountOf(write.keyWrites),
          new AcknowledgedWrite(
              write.keyWrites.key, invocation.client(), write.startNanos, completion.atNanos()),
          write.isDeletion ? Optional.empty() : Optional.of(write.value));
    }
  }

  private void judgeRead(KeyAccount account, Invocation read, List<String> values) {
    if (listeners.isEmpty() || !account.isJudged()) {
      return;
    }
    Optional<StaleRead> staleness = account.judge(read, values);
    for (int i = 0; i < listeners.size(); i++) {
      listeners.get(i).onRead(read, staleness);
    }
  }

  private void acknowledge(KeyAccount account, AcknowledgedWrite write, Optional<String> value) {
    acknowledgedCount++;
    int before = account.retainedCount();
    if (isFull(before)) {
      account.dropOlderHalf();
    }
    account.onAcknowledged(write, value);
    retainedCount += account.retainedCount() - before;
    for (int i = 0; i < listeners.size(); i++) {
      listeners.get(i).onAcknowledged(write, value);
    }
    decide(
        account,
        copies.serving(write.key()),
        write.acknowledgedNanos(),
        copies.causeOfFalseAcknowledgment());
    doubtAbandonedDeletions(account);
  }

  private boolean isFull(int writesOfKey) {
    return retainedCount >= limit && writesOfKey >= Math.max(MIN_PER_KEY, limit / accounts.size());
  }

  /** Compares the writes of a key with its copies. Usually, the first serving copy settles it. */
  private void decide(
      KeyAccount account, List<List<String>> serving, long atNanos, LossCause cause) {
    if (!account.isJudged()) {
      return;
    }
    if (account.hasLosses() && !copies.awaitsLeader()) {
      account.restoreByValues(atNanos, serving, copies.leaderHistory()).forEach(this::onRestored);
    }
    if (isCoveredByAny(account, serving)) {
      noticeForgottenValues(account, serving);
      return;
    }
    List<List<String>> all = copiesThatCount(account.writes.key, serving);
    if (all.isEmpty() || isCoveredByAny(account, all)) {
      return;
    }
    lose(account, account.removeAfter(account.times.ofNewest(all)), atNanos, cause);
    all.forEach(copy -> copy.forEach(account.times::retain));
  }

  /**
   * A deletion whose client has given up explains any absent key. Unless a server was seen to apply
   * it, a loss explains the absence equally well.
   */
  private void doubtAbandonedDeletions(KeyAccount account) {
    if (account.writes.hasAbandonedDeletion() && account.isJudged()) {
      String key = account.writes.key;
      List<List<String>> all = copiesThatCount(key, copies.serving(key));
      if (!all.isEmpty()) {
        account.doubtUnlessDeleted(all);
      }
    }
  }

  private List<List<String>> copiesThatCount(String key, List<List<String>> serving) {
    return concat(concat(serving, copies.pending(key)), copies.stopped(key));
  }

  private List<String> leadersFinalCopy(String key) {
    List<List<String>> pending = copies.pending(key);
    return (pending.isEmpty() ? copies.serving(key) : pending).get(0);
  }

  private void lose(
      KeyAccount account, List<AcknowledgedWrite> writes, long atNanos, LossCause cause) {
    if (writes.isEmpty()) {
      return;
    }
    List<LostWrite> losses =
        writes.stream().map(write -> new LostWrite(write, atNanos, cause)).toList();
    account.onLost(losses, diverged(account.writes.key));
    losses.forEach(this::onLost);
  }

  /** A value that has left the history is of unknown age, and may be older than any write. */
  private void noticeForgottenValues(KeyAccount account, List<List<String>> serving) {
    if (log.hasEvicted() && hasOnlyUnknownValues(account, serving)) {
      account.onValueForgotten();
    }
  }

  private static boolean hasOnlyUnknownValues(KeyAccount account, List<List<String>> copies) {
    for (int i = 0; i < copies.size(); i++) {
      if (!account.times.hasUnknownValue(copies.get(i))) {
        return false;
      }
    }
    return !copies.isEmpty();
  }

  private static boolean isCoveredByAny(KeyAccount account, List<List<String>> copies) {
    for (int i = 0; i < copies.size(); i++) {
      if (account.isCoveredBy(copies.get(i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The copies with a history that the leader lacks. A server that only lags brings nothing back.
   */
  private List<DataCopies.Disregarded> diverged(String key) {
    Optional<HistoryMark> leader = copies.leaderHistory();
    return Stream.concat(copies.disregarded(key).stream(), copies.backups(key).stream())
        .filter(copy -> leader.isEmpty() || copy.history().filter(leader.get()::includes).isEmpty())
        .toList();
  }

  private void onLost(LostWrite loss) {
    lossesByCause.merge(loss.cause(), 1L, Long::sum);
    listeners.forEach(each -> each.onLost(loss));
  }

  private void onRestored(LostWrite loss) {
    check(lossesByCause.containsKey(loss.cause()), "%s is restored, but was not lost", loss);
    lossesByCause.computeIfPresent(loss.cause(), (cause, count) -> count == 1 ? null : count - 1);
    listeners.forEach(each -> each.onRestored(loss));
  }

  /**
   * The writes on which the ledger has no verdict now.
   *
   * @param ofCounters writes of counters and sets
   * @param corrupted writes in whose place the store has a value that no client wrote
   * @param beyondRetention writes that may be lost, but were forgotten by then
   * @param perhapsDeleted writes that are gone, perhaps through a deletion that had timed out
   */
  record Unjudged(long ofCounters, long corrupted, long beyondRetention, long perhapsDeleted) {

    long total() {
      return ofCounters + corrupted + beyondRetention + perhapsDeleted;
    }
  }

  Unjudged unjudged() {
    long ofCounters = 0;
    long corrupted = 0;
    long beyondRetention = 0;
    long perhapsDeleted = 0;
    for (KeyAccount account : accounts) {
      if (!account.isJudged()) {
        ofCounters += account.acknowledgedCount();
      } else if (account.beyondRetention() > 0) {
        beyondRetention += account.beyondRetention();
      } else if (hasOnlyUnknownValues(account, copies.serving(account.writes.key))) {
        corrupted += account.latestWrites().size();
      } else {
        perhapsDeleted += account.doubtfulCount();
      }
    }
    return new Unjudged(ofCounters, corrupted, beyondRetention, perhapsDeleted);
  }

  private KeyAccount accountOf(WriteLog.KeyWrites writes) {
    while (accounts.size() <= writes.number) {
      WriteLog.KeyWrites next = log.keys().get(accounts.size());
      accounts.add(new KeyAccount(log, next, copies.semantics(next.key)));
    }
    return accounts.get(writes.number);
  }

  private static List<List<String>> concat(List<List<String>> some, List<List<String>> more) {
    return more.isEmpty() ? some : Stream.concat(some.stream(), more.stream()).toList();
  }
}
