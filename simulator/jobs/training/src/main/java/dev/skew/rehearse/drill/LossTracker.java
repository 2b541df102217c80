package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the lost writes and updates of all systems in a drill. */
final class LossTracker {

  /** Stands for the system of an overwritten update, whose cause can be in any system. */
  static final String ANY_ROLE = "";

  private final List<StoreLosses> stores = new ArrayList<>();
  private final UpdateLosses updates = new UpdateLosses();
  private final EstimatedLosses estimate;

  LossTracker(
      Cluster cluster, DrillIncidents incidents, ClusterInspector inspector, HarmTracker harm) {
    boolean readsLedgers = ModelFeature.LOSS_ATTRIBUTION.isIn(cluster.scenario().model());
    List<RecoveryCheck> withoutLedger = new ArrayList<>();
    for (Deployment each : cluster.deployments()) {
      RecoveryCheck check = inspector.checkOf(each);
      Optional<WriteLedger> ledger = cluster.ledgers().judging(each);
      if (readsLedgers && ledger.isPresent()) {
        JudgedStore store =
            new JudgedStore(each.system().name(), each.members(), ledger.get(), check);
        StoreLosses losses = new StoreLosses(cluster, incidents, store);
        store.ledger().listen(losses);
        stores.add(losses);
      } else {
        withoutLedger.add(check);
      }
    }
    cluster.ledgers().ofUpdates().forEach(ledger -> ledger.listen(updates));
    this.estimate = new EstimatedLosses(withoutLedger, incidents, harm);
  }

  void onFault(long atNanos, FaultEvent.Injected fault) {
    stores.forEach(store -> store.onFault(atNanos, fault));
    updates.onFault();
  }

  void onAction(long atNanos, FaultEvent.Injected action) {
    stores.forEach(store -> store.onAction(atNanos, action));
  }

  void onSecond(long atNanos, List<RecoveryProblem> problems) {
    stores.forEach(store -> store.onSecond(atNanos, problems));
    updates.onSecond(atNanos);
    estimate.onSecond(atNanos);
  }

  /** The last second up to the given one in which a store lost new writes; negative if none did. */
  int lastLosingSecond(int to) {
    return lastSecond(StoreLosses::losing, to);
  }

  /**
   * The last second with losses up to the given one, ignoring losses that go on after a complete
   * repair.
   */
  int lastUnrepairedSecond(int to) {
    return lastSecond(StoreLosses::unrepaired, to);
  }

  private int lastSecond(Function<StoreLosses, LossPeriods> periods, int to) {
    return stores.stream()
        .mapToInt(store -> periods.apply(store).lastSecond(to))
        .reduce(updates.losing().lastSecond(to), Math::max);
  }

  /** The systems that lost new writes in a second. */
  List<String> rolesLosing(int second) {
    return rolesAt(StoreLosses::losing, second);
  }

  /** The systems that lost new writes in a second, except those whose repair was complete. */
  List<String> rolesUnrepaired(int second) {
    return rolesAt(StoreLosses::unrepaired, second);
  }

  private List<String> rolesAt(Function<StoreLosses, LossPeriods> periods, int second) {
    List<String> roles = new ArrayList<>();
    for (StoreLosses store : stores) {
      if (periods.apply(store).includes(second)) {
        roles.add(store.role());
      }
    }
    if (updates.losing().includes(second)) {
      roles.add(ANY_ROLE);
    }
    return roles;
  }

  List<String> remaining(int second, Predicate<String> isRoleSelected) {
    return Stream.concat(
            stores.stream()
                .filter(store -> isRoleSelected.test(store.role()))
                .flatMap(store -> store.remaining(second).stream()),
            updates.remaining(second).stream().filter(any -> isRoleSelected.test(ANY_ROLE)))
        .toList();
  }

  /**
   * @param reported the number of lost writes in the run's report
   * @param isPrompt whether a repair at some time is prompt
   */
  LostWrites lostWrites(long reported, LongPredicate isPrompt) {
    Map<LossReason, Long> counts = new EnumMap<>(LossReason.class);
    stores.forEach(store -> addTo(counts, store.byReason(isPrompt)));
    long inLedgers = new LostWrites(counts).total();
    addTo(counts, estimate.byReason(reported - inLedgers));
    addTo(counts, updates.byReason(isPrompt));
    return new LostWrites(counts);
  }

  private static void addTo(Map<LossReason, Long> counts, Map<LossReason, Long> more) {
    more.forEach((reason, count) -> counts.merge(reason, count, Long::sum));
  }

  long estimatedBytes() {
    return stores.stream().mapToLong(StoreLosses::estimatedBytes).sum() + updates.estimatedBytes();
  }
}
