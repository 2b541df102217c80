package dev.skew.system.store;

import dev.skew.kernel.EventQueue;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.RowObserver;
import java.util.Optional;

/** Tells a ledger when a node replaces or drops what may have been the last copy of a write. */
record StoreLedgerFeed(EventQueue queue, WriteLedger ledger) implements RowObserver {

  @Override
  public void onStored(KeyedRow keyed) {
    ledger.onCopyChanged(queue.nowNanos(), keyed.key(), Optional.of(keyed.row().values()));
  }

  @Override
  public void onDropped(String key) {
    ledger.onCopyChanged(queue.nowNanos(), key, Optional.empty());
  }
}
