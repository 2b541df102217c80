package dev.skew.system.etcd.etcdctl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A member's data directory, which can be deleted or replaced only as a whole. */
record DataFiles(EtcdCluster cluster) implements FileSource {

  static final String DIRECTORY = "/var/lib/etcd";

  private static final String MEMBER = DIRECTORY + "/member";
  private static final String WAL = MEMBER + "/wal";

  /** The log is shown as its first segment, whatever its size. */
  private static final String SEGMENT = WAL + "/0000000000000000-0000000000000000.wal";

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    if (host == null || !cluster.hasTools(host)) {
      return List.of();
    }
    long nowNanos = cluster.hosts().premises().dateNanos(host);
    String owner = cluster.site().dataOwner(host) == DataOwner.ROOT ? "root" : "etcd";
    List<VirtualFile> files =
        new ArrayList<>(
            List.of(VirtualFile.directory(DIRECTORY, cluster.startNanos()).withOwner(owner)));
    for (DiskUsage usage : cluster.site().software(host).diskUsage()) {
      String path = DIRECTORY + "/" + usage.path();
      if (path.equals(WAL)) {
        files.add(VirtualFile.directory(WAL, nowNanos).withOwner(owner));
      }
      files.add(
          VirtualFile.text(path.equals(WAL) ? SEGMENT : path, nowNanos, () -> "")
              .withSize(usage.bytes())
              .withOwner(owner));
    }
    return files;
  }

  @Override
  public List<String> deletedDirectories(@Nullable NodeId host) {
    return host != null && isDeleted(host) ? List.of(DIRECTORY) : List.of();
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    if (isMember(call) && path.startsWith(MEMBER + "/")) {
      throw FileException.unsupported("in Skew, restore with --data-dir=" + DIRECTORY);
    }
    return Optional.empty();
  }

  @Override
  public Optional<Turn> remove(Call call, String path) {
    NodeId host = call.host();
    return host != null
            && isMember(call)
            && path.equals(DIRECTORY)
            && cluster.site().settings().configFile()
        ? Optional.of(Chown.change(host, DataOwner.NONE))
        : Optional.empty();
  }

  /** Wiping a stopped member is a repair, unless no copy of its data remains. */
  ServerData data(NodeId node) {
    Machine member = cluster.hosts().machine(node);
    boolean hasCopy =
        !cluster.site().snapshots().isEmpty()
            || cluster.hosts().withRole(member.role()).stream()
                .map(Machine::id)
                .anyMatch(each -> !each.equals(node) && cluster.site().software(each).hasData());
    return new ServerData(
        DIRECTORY,
        member.process() == null && hasCopy,
        Optional.of(chaos(new EtcdAction.Wipe()).on(node)),
        "delete all of " + MEMBER + " on the member",
        List.of());
  }

  @Override
  public Optional<Turn> createDirectory(Call call, String path) throws FileException {
    NodeId host = call.host();
    if (host == null || !isDeleted(host)) {
      return Optional.empty();
    }
    if (path.startsWith(DIRECTORY + "/")) {
      throw FileException.unsupported("in Skew, create " + DIRECTORY + " first");
    }
    if (!path.equals(DIRECTORY)) {
      return Optional.empty();
    }
    if (!call.isRoot()) {
      throw new FileException("Permission denied");
    }
    return Optional.of(Chown.change(host, DataOwner.ROOT));
  }

  private boolean isDeleted(NodeId host) {
    return cluster.hasTools(host) && cluster.site().dataOwner(host) == DataOwner.NONE;
  }

  private boolean isMember(Call call) {
    return call.host() != null && cluster.hasTools(call.host());
  }
}
