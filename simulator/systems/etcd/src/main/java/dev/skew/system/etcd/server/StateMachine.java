package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.raft.Entry;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;

/** The store and the leases, and the last log entry that was applied to them. */
final class StateMachine {

  private final boolean raftOnly;
  private final Lessor lessor;
  private KvStore store;
  private long index;
  private long term;

  StateMachine(EtcdSettings settings, Snapshot snapshot) {
    raftOnly = settings.raftOnly();
    lessor = new Lessor(settings.raft().electionTicks(), settings.tickNanos());
    restore(snapshot);
  }

  void restore(Snapshot snapshot) {
    EtcdImage image = EtcdImage.of(snapshot);
    store = image.store().copy();
    lessor.restore(image.leaseTtls());
    index = snapshot.index();
    term = snapshot.term();
  }

  KvStore.Applied apply(Entry entry, long monotonicNanos) {
    check(entry.index() == index + 1, "entry %d is applied after %d", entry.index(), index);
    index = entry.index();
    term = entry.term();
    if (entry.payload() instanceof EtcdCommand command) {
      return command.applyTo(store, lessor, monotonicNanos);
    }
    if (!raftOnly
        && entry.payload() instanceof MembershipChange change
        && change.kind() == MembershipChange.Kind.REMOVE) {
      remove(change.node());
    }
    return store.emptyResult();
  }

  void remove(NodeId member) {
    store.setRoster(store.roster().without(member));
  }

  EtcdImage image(long fileBytes) {
    return new EtcdImage(store.copy(), lessor.ttls(), fileBytes);
  }

  KvStore store() {
    return store;
  }

  Lessor lessor() {
    return lessor;
  }

  long index() {
    return index;
  }

  long term() {
    return term;
  }
}
