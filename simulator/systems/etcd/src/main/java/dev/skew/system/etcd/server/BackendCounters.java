package dev.skew.system.etcd.server;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.meter.Histogram;

/** Per-process counters for the store and the database file, with etcd's buckets. */
final class BackendCounters {

  final Histogram commits = Histogram.doubling(0.001, 14);
  final Histogram defrags = Histogram.doubling(0.1, 13);
  final Histogram snapshotReads = Histogram.doubling(0.01, 17);
  final Histogram snapshotSaves = Histogram.doubling(0.001, 14);
  long compactedKeys;
  long slowApplies;
  long leasesRenewed;
  long leasesExpired;
  long walBytes;

  long puts;
  long putBytes;
  long deletes;
  long ranges;
  long transactions;
  long leasesGranted;
  long leasesRevoked;

  void onApplied(EtcdCommand command, KvStore.Applied result) {
    boolean isDone = result.outcome() == Outcome.OK;
    if (command instanceof EtcdCommand.Kv kv) {
      Operation operation = kv.operation();
      if (operation instanceof Operation.Delete) {
        deletes += kv.count();
      } else if (isDone) {
        int count =
            kv.count() * (operation instanceof Operation.Transaction all ? all.puts().size() : 1);
        puts += count;
        putBytes += (long) count * kv.valueBytes();
        transactions += operation instanceof Operation.Put ? 0 : kv.count();
      } else if (result.error().equals(KvStore.COMPARE_FAILED)) {
        ranges += kv.count();
      }
    } else if (command instanceof EtcdCommand.DeleteRange) {
      deletes++;
    } else if (command instanceof EtcdCommand.GrantLease && isDone) {
      leasesGranted++;
    } else if (command instanceof EtcdCommand.RevokeLease) {
      leasesRevoked++;
    }
  }
}
