package dev.skew.rehearse.drill;

import dev.skew.rehearse.meter.OngoingLoss;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LedgerListener;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.LostWrite;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Attributes each write that the ledger of one store finds lost to the fault or the responders. */
final class StoreLosses implements LedgerListener {

  private static final int BYTES_PER_WRITE = 120;

  private final Cluster cluster;
  private final JudgedStore store;
  private final StoreActions actions;
  private final StrandedWrites stranded;
  private final WrongStamps stamps;
  private final boolean canCopy;
  private final Map<LostWrite, Blame> blames = new LinkedHashMap<>();

  /** The periods of all losses of new writes, and the same without the aftereffects of a fault. */
  private final LossPeriods losing = new LossPeriods();

  private final LossPeriods unrepaired = new LossPeriods();

  /**
   * For each key that a second leader has written, how many writes the first has acknowledged since
   * then, until the responders began to act. A copy of such a key would destroy those writes.
   */
  private final Map<String, Integer> rivalWrites = new HashMap<>(); // never iterated

  private long secondLeaderLossNanos = -1;
  private boolean isSecondLeaderByResponders;

  /** The writes of a former leader that came back when the responders chose its data instead. */
  private long regainedByChoice;

  StoreLosses(Cluster cluster, DrillIncidents incidents, JudgedStore store) {
    this.cluster = cluster;
    this.store = store;
    this.actions = new StoreActions(store.servers());
    this.stranded = new StrandedWrites(cluster, incidents, store, actions);
    this.stamps = new WrongStamps(cluster, incidents, store);
    this.canCopy = store.recovery().filter(DataRecovery::canCopyFromSecondLeader).isPresent();
  }

  /** Must be called before the fault takes effect. */
  void onFault(long atNanos, FaultEvent.Injected fault) {
    stranded.checkServers(atNanos);
    actions.onFault();
    stamps.onFault(atNanos);
    settleUncopied(fault, LossReason.FAULT);
  }

  /** Must be called before the action takes effect. */
  void onAction(long atNanos, FaultEvent.Injected action) {
    stranded.checkServers(atNanos);
    stranded.update();
    actions.onAction(atNanos, action);
    stamps.onAction(atNanos, action);
    settleUncopied(action, LossReason.ERASED_BEFORE_COPY);
  }

  /** A command that erases uncopied data has lost it, unless it is copied from elsewhere. */
  private void settleUncopied(FaultEvent.Injected command, LossReason reason) {
    if (command.command().fault().erasesData() && !actions.targetsOf(command).isEmpty()) {
      blames.replaceAll((loss, blame) -> awaitsCopy(loss, blame) ? Blame.of(reason) : blame);
    }
  }

  void onSecond(long atNanos, List<RecoveryProblem> problems) {
    stranded.checkServers(atNanos);
    stamps.onSecond(atNanos, problems);
    losing.onSecond(atNanos);
    unrepaired.onSecond(atNanos);
  }

  @Override
  public void onAcknowledged(AcknowledgedWrite write, Optional<String> value) {
    if (!actions.hasActed()) {
      rivalWrites.computeIfPresent(write.key(), (key, count) -> count + 1);
    }
  }

  @Override
  public void onLost(LostWrite loss) {
    Blame blame =
        switch (loss.cause()) {
          case DISCARDED -> stamps.onDiscarded(loss);
          case WRONG_LEADER -> onLostBySecondLeader(loss);
          case FAILOVER, ROLLED_BACK -> Blame.of(reasonForRollback(loss));
        };
    blames.put(loss, blame);
    if (blame.reason() != LossReason.UNRELATED) {
      losing.onLost(loss);
      if (blame.reason() != LossReason.AFTEREFFECT) {
        unrepaired.onLost(loss);
      }
    }
  }

  /** A second leader is the responders' doing if its losses begin after they have acted. */
  private Blame onLostBySecondLeader(LostWrite loss) {
    if (secondLeaderLossNanos < 0
        || loss.atNanos() - secondLeaderLossNanos > OngoingLoss.MAX_PAUSE_NANOS) {
      isSecondLeaderByResponders = actions.hasActedSinceFault();
    }
    secondLeaderLossNanos = loss.atNanos();
    if (canCopy && !actions.hasActed()) {
      // This write was counted as a rival when it was acknowledged.
      rivalWrites.compute(loss.write().key(), (key, count) -> count == null ? 0 : count - 1);
    }
    return isSecondLeaderByResponders
        ? Blame.of(LossReason.SECOND_LEADER)
        : Blame.ifPrompt(LossReason.FAULT, loss.atNanos());
  }

  private LossReason reasonForRollback(LostWrite loss) {
    if (stranded.contains(loss.write())) {
      return LossReason.FAILED_SERVER;
    }
    return actions.explainChange(loss.atNanos()) || stranded.hasServerFailedByResponders()
        ? LossReason.NEEDLESS_ROLLBACK
        : LossReason.FAULT;
  }

  @Override
  public void onRestored(LostWrite loss) {
    Blame blame = blames.remove(loss);
    if (blame != null
        && (loss.cause() == LossCause.WRONG_LEADER || loss.cause() == LossCause.FAILOVER)
        && !blame.reason().counts()
        && !awaitsCopy(loss, blame)
        && actions.explainChange(cluster.queue().nowNanos())) {
      regainedByChoice++;
    }
  }

  private boolean awaitsCopy(LostWrite loss, Blame blame) {
    return canCopy
        && loss.cause() == LossCause.WRONG_LEADER
        && blame.unrepairedNanos().isPresent()
        && rivalWrites.getOrDefault(loss.write().key(), 0) <= 0;
  }

  /**
   * Of two leaders, one must lose its writes. Responders who keep the other one than the ledger did
   * are charged only for the difference.
   *
   * @param isPrompt whether a repair at some time is prompt
   */
  Map<LossReason, Long> byReason(LongPredicate isPrompt) {
    Map<LossReason, Long> counts = new EnumMap<>(LossReason.class);
    blames.forEach(
        (loss, blame) -> {
          LossReason reason =
              awaitsCopy(loss, blame) ? LossReason.NOT_COPIED : blame.decide(isPrompt);
          counts.merge(reason, 1L, Long::sum);
        });
    long exchanged =
        Math.min(regainedByChoice, counts.getOrDefault(LossReason.NEEDLESS_ROLLBACK, 0L));
    counts.merge(LossReason.NEEDLESS_ROLLBACK, -exchanged, Long::sum);
    counts.merge(LossReason.FAULT, exchanged, Long::sum);
    return counts;
  }

  String role() {
    return store.role();
  }

  LossPeriods losing() {
    return losing;
  }

  LossPeriods unrepaired() {
    return unrepaired;
  }

  /** The problem at this second, if there is one. It does not name the cause. */
  Optional<String> remaining(int second) {
    return losing.lastSecond(second) == second
        ? Optional.of(store.role() + " still loses acknowledged writes")
        : Optional.empty();
  }

  long estimatedBytes() {
    return (long) (blames.size() + stranded.size() + rivalWrites.size()) * BYTES_PER_WRITE;
  }
}
