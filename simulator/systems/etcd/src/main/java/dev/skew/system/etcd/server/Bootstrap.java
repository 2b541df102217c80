package dev.skew.system.etcd.server;

import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.EntryList;
import dev.skew.world.raft.HardState;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;

/** The first contents of a data directory, for each way of starting a member. */
public final class Bootstrap {

  private Bootstrap() {}

  /** A member of the cluster that a scenario starts with. */
  public static RaftWal initial(List<NodeId> voters, long initialBytes) {
    return new RaftWal(
        firstSnapshot(voters, EtcdImage.packed(new KvStore(initialBytes), Map.of())));
  }

  /**
   * An empty directory and {@code --initial-cluster-state existing}. The member learns the IDs from
   * a peer, and receives everything else from the leader in a snapshot.
   */
  public static RaftWal.Backup joining(EtcdServer peer) {
    KvStore store = new KvStore(0);
    store.setRoster(peer.store().roster());
    Snapshot emptySnapshot =
        new Snapshot(0, 0, Configuration.ofVoters(List.of()), EtcdImage.packed(store, Map.of()));
    return startingAt(peer.identity(), 0, emptySnapshot);
  }

  /** An empty directory and {@code --initial-cluster-state new}: a cluster without keys. */
  public static RaftWal.Backup empty(List<NodeId> voters, Identity identity) {
    return startingAt(identity, 1, initial(voters, 0).snapshot());
  }

  /** {@code snapshot restore}: the saved database under a new log and new members. */
  public static RaftWal.Backup restored(
      EtcdImage saved, List<NodeId> voters, long bumpRevision, Identity identity) {
    KvStore store = saved.store().copy();
    store.setRoster(Roster.EMPTY);
    if (bumpRevision > 0) {
      store.bumpRevision(bumpRevision);
    }
    EtcdImage image = new EtcdImage(store, saved.leaseTtls(), saved.sizeBytes());
    return startingAt(identity, 1, firstSnapshot(voters, image));
  }

  /**
   * {@code --force-new-cluster}: a stopped member's committed state, with all other members removed
   * and the same cluster ID.
   */
  public static RaftWal.Backup forced(NodeId self, EtcdSoftware software, int lineage) {
    RaftWal wal = software.wal();
    Snapshot base = wal.snapshot();
    StateMachine machine = new StateMachine(software.settings(), base);
    Configuration members = base.configuration();
    for (Entry entry : wal.log().slice(base.index() + 1, wal.hardState().commit())) {
      machine.apply(entry, 0);
      if (entry.payload() instanceof MembershipChange change) {
        members = members.with(change);
      }
    }
    members.members().stream().filter(each -> !each.equals(self)).forEach(machine::remove);
    Snapshot snapshot =
        new Snapshot(
            machine.index(),
            machine.term(),
            Configuration.ofVoters(List.of(self)),
            machine.image(wal.file().bytes()));
    return startingAt(new Identity(wal.cluster(), lineage, 0), wal.hardState().term(), snapshot);
  }

  private static Snapshot firstSnapshot(List<NodeId> voters, EtcdImage image) {
    Snapshot empty = Snapshot.initial(Configuration.ofVoters(voters));
    return new Snapshot(empty.index(), empty.term(), empty.configuration(), image);
  }

  private static RaftWal.Backup startingAt(Identity identity, long term, Snapshot snapshot) {
    return new RaftWal.Backup(
        identity, new HardState(term, null, snapshot.index()), snapshot, EntryList.EMPTY);
  }
}
