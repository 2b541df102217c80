package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.check.UpdateLedger;
import dev.skew.world.check.WriteLedger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The ledgers of a run's data stores. A ledger starts when it is first asked for, which must be
 * before the run starts, so a frozen model pays for one only if an observer reads it.
 */
public final class Ledgers {

  private final Cluster cluster;
  private final Map<Deployment, CheckSuite> suites = new LinkedHashMap<>();
  private final Map<Deployment, WriteLedger> started = new LinkedHashMap<>();
  private final Map<Deployment, WriteLedger> judging = new LinkedHashMap<>();
  private final List<UpdateLedger> ofUpdates = new ArrayList<>();
  private final Map<UpdateLedger, WorkloadTarget> targets = new LinkedHashMap<>();

  Ledgers(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Registers the checkers of a store, and lets its ledger judge lost writes if it can. */
  public void add(Deployment store, CheckSuite suite) {
    suites.put(store, suite);
    if (store instanceof LedgerSource
        && !store.members().isEmpty()
        && ModelFeature.WRITE_LEDGER.isIn(cluster.scenario().model())) {
      judging.put(store, of(store));
      suite.judgeLossesBy(of(store));
    }
    if (isUpdated(store)) {
      UpdateLedger ledger = suite.checkUpdates(of(store), cluster.queue()::nowNanos);
      ofUpdates.add(ledger);
      targets.put(ledger, store.system().target().orElseThrow());
    }
  }

  private boolean isUpdated(Deployment store) {
    String target = store.system().target().orElseThrow().name();
    return cluster.scenario().workloads().stream()
        .anyMatch(each -> each.update().isPresent() && each.targetName().equals(target));
  }

  /** The ledgers of updates, one for each store that a workload updates. */
  public List<UpdateLedger> ofUpdates() {
    return Collections.unmodifiableList(ofUpdates);
  }

  /** The store whose updates are in one of {@link #ofUpdates}. */
  public WorkloadTarget targetOf(UpdateLedger ledger) {
    return Objects.requireNonNull(targets.get(ledger));
  }

  /** The ledger of a store. It finds no lost writes unless the store is a {@link LedgerSource}. */
  public WriteLedger of(Deployment store) {
    return started.computeIfAbsent(store, this::start);
  }

  /** The ledgers of all stores that have servers. */
  public List<WriteLedger> all() {
    return suites.keySet().stream()
        .filter(store -> !store.members().isEmpty())
        .map(this::of)
        .toList();
  }

  /** The ledgers that decide the run's count of lost writes; none in a frozen model. */
  public List<WriteLedger> judging() {
    return List.copyOf(judging.values());
  }

  /** The ledger of one store, if it decides that count. */
  public Optional<WriteLedger> judging(Deployment store) {
    return Optional.ofNullable(judging.get(store));
  }

  private WriteLedger start(Deployment store) {
    CheckSuite suite = Objects.requireNonNull(suites.get(store), "the system stores no data");
    if (!(store instanceof LedgerSource source)) {
      return suite.keepLedgerOfReads();
    }
    WriteLedger ledger = suite.keepLedger(source.copies());
    source.feed(ledger);
    return ledger;
  }
}
