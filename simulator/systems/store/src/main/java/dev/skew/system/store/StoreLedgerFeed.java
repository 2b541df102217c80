package dev.skew.system.store;

import dev.skew.kernel.EventQueue;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.RowObserver;
import java.util.Optional;

/** Tells a ledger when a node stops, starts, is wiped or removed, or replaces or drops a copy. */
record StoreLedgerFeed(EventQueue queue, WriteLedger ledger) implements RowObserver {

  static void start(StoreDeployment store, Cluster cluster, WriteLedger ledger) {
    StoreLedgerFeed feed = new StoreLedgerFeed(cluster.queue(), ledger);
    store.members().forEach(member -> store.software(member).observeData(feed));
    store.observeGoneReplicas(
        () -> ledger.review(cluster.queue().nowNanos(), LossCause.ROLLED_BACK));
    cluster
        .trace()
        .on(
            MachineChanged.class,
            (atNanos, changed) -> {
              if (store.members().contains(changed.node())) {
                ledger.review(atNanos, LossCause.ROLLED_BACK);
              }
            });
  }

  @Override
  public void onStored(KeyedRow keyed) {
    ledger.onCopyChanged(queue.nowNanos(), keyed.key(), Optional.of(keyed.row().values()));
  }

  @Override
  public void onDropped(String key) {
    ledger.onCopyChanged(queue.nowNanos(), key, Optional.empty());
  }
}
