package dev.skew.alerts.search;

import dev.skew.alerts.search.FindingStory.HarmedUpdate;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LedgerListener;
import dev.skew.world.check.LostUpdate;
import dev.skew.world.check.LostWrite;
import dev.skew.world.check.StaleRead;
import dev.skew.world.check.UpdateLedger;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.workload.Invocation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/** The first harm to data that the ledgers of a run find at the time of a violation. */
final class CitedData implements LedgerListener {

  private final LongPredicate isCitedTime;
  private LongSupplier nowNanos = () -> 0;
  private List<WriteLedger> ofWrites = List.of();
  private final Map<UpdateLedger, WorkloadTarget> ofUpdates = new LinkedHashMap<>();
  private Optional<AcknowledgedWrite> missed = Optional.empty();

  CitedData(LongPredicate isCitedTime) {
    this.isCitedTime = isCitedTime;
  }

  void attach(Cluster cluster) {
    nowNanos = cluster.queue()::nowNanos;
    ofWrites = cluster.ledgers().judging();
    ofUpdates.clear();
    cluster
        .ledgers()
        .ofUpdates()
        .forEach(each -> ofUpdates.put(each, cluster.ledgers().targetOf(each)));
    ofWrites.forEach(each -> each.listen(this));
  }

  @Override
  public void onRead(Invocation read, Optional<StaleRead> staleness) {
    if (missed.isEmpty() && isCitedTime.test(nowNanos.getAsLong())) {
      missed = staleness.map(StaleRead::lastMissed);
    }
  }

  /** The latest write that the read has missed. */
  Optional<AcknowledgedWrite> missedWrite() {
    return missed;
  }

  Optional<AcknowledgedWrite> lostWrite() {
    return ofWrites.stream()
        .flatMap(each -> each.losses().stream())
        .filter(each -> isCitedTime.test(each.atNanos()))
        .min(Comparator.comparingLong(LostWrite::atNanos))
        .map(LostWrite::write);
  }

  Optional<HarmedUpdate> lostUpdate() {
    return ofUpdates.entrySet().stream()
        .flatMap(each -> each.getKey().losses().stream().map(loss -> harm(loss, each.getValue())))
        .filter(each -> isCitedTime.test(each.loss().atNanos()))
        .min(Comparator.comparingLong(each -> each.loss().atNanos()));
  }

  private static HarmedUpdate harm(LostUpdate loss, WorkloadTarget store) {
    boolean hasConditionalWrites = store.has(WorkloadTarget.Feature.CONDITIONAL_WRITES);
    return new HarmedUpdate(loss, loss.cause().remedy(hasConditionalWrites));
  }
}
