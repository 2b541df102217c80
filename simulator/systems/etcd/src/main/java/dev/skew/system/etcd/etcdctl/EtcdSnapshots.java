package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** {@code snapshot} of etcdctl and etcdutl. */
record EtcdSnapshots(EtcdClient client) {

  private static final String LOCAL_PEER = "http://localhost:2380";

  Turn save() {
    require(client.operands().size() == 1, "snapshot save expects one argument");
    String file = client.operand(0);
    if (client.endpoints().size() != 1) {
      throw new CommandError(
          CommandError.INTERRUPTED,
          "snapshot must be requested to one selected node, not multiple ["
              + String.join(" ", client.endpoints())
              + "]");
    }
    String path = VirtualFiles.resolve(client.call(), file);
    if (client
        .files()
        .find(client.call(), path + "/../.")
        .filter(VirtualFile::isDirectory)
        .isEmpty()) {
      throw new CommandError(
          CommandError.INTERRUPTED,
          "could not open %1$s.part (open %1$s.part: no such file or directory)".formatted(file));
    }
    if (client.files().find(client.call(), path).filter(VirtualFile::isDirectory).isPresent()) {
      throw new CommandError(
          CommandError.INTERRUPTED,
          "could not rename %1$s.part to %1$s (file exists)".formatted(file));
    }
    String name = SnapshotFiles.nameOf(client.host(), path);
    if (!SnapshotFile.NAME.matcher(name).matches()) {
      throw CommandError.unsupported(
          "a long snapshot path, or one with spaces or special characters");
    }
    // etcdctl applies a timeout to this command only if one is given.
    String timeout =
        client.args().has("--command-timeout") ? Quantities.duration(client.timeout()) : "";
    ChaosLine save =
        chaos(EtcdAction.SaveSnapshot.class).with("file", name).withOptional("timeout", timeout);
    return client.withMember(
        member ->
            client.perform(
                save.on(member.state().self()), () -> Turn.print("Snapshot saved at " + file)));
  }

  Turn status() {
    require(client.operands().size() == 1, "snapshot status requires exactly one argument");
    return Turn.print(
        Objects.requireNonNull(client.cluster().site().snapshots().get(open("stat")))
            .print(client.format()));
  }

  /** Writes the data directory of the member on which it runs. */
  Turn restore() {
    require(client.operands().size() == 1, "snapshot restore requires exactly one argument");
    String name = client.args().value("--name", "default");
    List<String> members = initialCluster(name);
    String directory = client.args().value("--data-dir", name + ".etcd");
    NodeId host = client.host();
    if (host == null
        || !VirtualFiles.resolve(client.call(), directory).equals(DataFiles.DIRECTORY)) {
      throw CommandError.unsupported(
          "a restore anywhere but on the member itself, with --data-dir=" + DataFiles.DIRECTORY);
    }
    requireWritable(host, directory);
    List<String> nodes = members.stream().map(this::node).distinct().toList();
    if (!name.equals(host.name())) {
      throw CommandError.unsupported("restoring another member than this one; use --name " + host);
    }
    NodeSelector peers = NodeSelector.named(nodes.stream().sorted().toArray(String[]::new));
    Fault restore = new EtcdAction.RestoreSnapshot(open("open"), Optional.of(peers), bump(), true);
    Turn done = Turn.fail(0, restored());
    boolean isOwnedByRoot =
        client.cluster().site().settings().dataOwnership() && client.call().isRoot();
    return client.perform(
        chaos(restore).on(host),
        () -> isOwnedByRoot ? Chown.change(host, DataOwner.ROOT).andThen(changed -> done) : done);
  }

  /** Before 3.5, even an empty directory blocks the restore. */
  private void requireWritable(NodeId host, String directory) {
    EtcdSite site = client.cluster().site();
    DataOwner owner = site.dataOwner(host);
    boolean isBlocked =
        site.settings().configFile() && client.minor() < 5 && owner != DataOwner.NONE;
    if (isBlocked || !site.software(host).isEmpty()) {
      throw new CommandError(
          1,
          "data-dir "
              + Fields.quoted(directory)
              + (client.minor() < 5 ? " exists" : " not empty or could not be read"));
    }
    if (site.settings().dataOwnership()
        && !client.call().isRoot()
        && !client.call().environment().user().equals(owner.label())) {
      throw new CommandError(1, "mkdir " + directory + ": permission denied");
    }
  }

  /** The entries of {@code --initial-cluster}, which must agree with the member's own flags. */
  private List<String> initialCluster(String name) {
    List<String> members =
        List.of(client.args().value("--initial-cluster", name + "=" + LOCAL_PEER).split(",", -1));
    String own =
        members.stream()
            .filter(each -> each.startsWith(name + "="))
            .findFirst()
            .orElseThrow(
                () ->
                    new CommandError(
                        1,
                        "couldn't find local name "
                            + Fields.quoted(name)
                            + " in the initial cluster configuration"));
    String url = own.substring(name.length() + 1);
    String advertised = client.args().value("--initial-advertise-peer-urls", LOCAL_PEER);
    boolean isSame =
        url.equals(advertised)
            || (!advertised.equals(LOCAL_PEER)
                && client.nodeAt(url, "2380").isPresent()
                && client.nodeAt(url, "2380").equals(client.nodeAt(advertised, "2380")));
    if (!isSame) {
      throw new CommandError(
          1,
          "--initial-cluster has %s but missing from --initial-advertise-peer-urls=%s (resolved urls: %s != %s)"
              .formatted(own, advertised, Fields.quoted(advertised), Fields.quoted(url)));
    }
    return members;
  }

  private String node(String member) {
    String[] parts = member.split("=", 2);
    return client
        .nodeAt(parts[parts.length - 1], "2380")
        .filter(node -> node.name().equals(parts[0]) && client.cluster().hasTools(node))
        .orElseThrow(
            () ->
                CommandError.unsupported(
                    "the member "
                        + member
                        + "; --initial-cluster takes etcd nodes, as in etcd-0="
                        + client.cluster().scheme()
                        + "://etcd-0:2380"))
        .name();
  }

  private long bump() {
    long bump = client.number("--bump-revision");
    require(
        (bump > 0) == client.args().has("--mark-compacted"),
        "--mark-compacted required if --revision-bump > 0");
    if (Long.toString(bump).length() > 15) {
      throw CommandError.unsupported("--bump-revision with more than 15 digits");
    }
    return bump;
  }

  private String restored() {
    return "{\"level\":\"info\",\"ts\":\"%s\",\"msg\":\"restored snapshot\",\"path\":%s,\"data-dir\":\"%s\"}"
        .formatted(
            Dates.iso(client.dateNanos() / SimTime.MILLISECOND),
            Fields.quoted(client.operand(0)),
            DataFiles.DIRECTORY);
  }

  /** The run's name for the snapshot that the operand names. */
  private String open(String systemCall) {
    String file = client.operand(0);
    try {
      String content = client.files().read(client.call(), file);
      if (VirtualFiles.resolve(client.call(), file).endsWith("/member/snap/db")) {
        throw CommandError.unsupported(
            "reading a member's own database file; use snapshot save or etcd --force-new-cluster");
      }
      return SnapshotFiles.nameIn(content, client.cluster().site())
          .orElseThrow(() -> new CommandError(1, "invalid database"));
    } catch (FileException e) {
      throw new CommandError(
          1,
          systemCall + " " + file + ": " + String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT));
    }
  }
}
