package dev.skew.system.store;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.world.fault.Quantities;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.quorum.StoreSettings;
import dev.skew.world.topology.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** One call of nodetool, connected to a running node. */
record NodetoolSession(Hosts hosts, NodeId id, StoreServer server, Arguments args) {

  /** Each keyspace has one table. */
  static final String TABLE = "data";

  StoreNode node() {
    return server.node();
  }

  StoreDeployment deployment() {
    return StoreSystem.deployment(hosts);
  }

  List<NodeId> members() {
    return deployment().members().stream()
        .filter(each -> !deployment().plan().ring().isRemoved(each))
        .toList();
  }

  StoreSettings settings() {
    return deployment().plan().settings();
  }

  long nowNanos() {
    return hosts.premises().nowNanos();
  }

  /** Whether the process that answered the connection is still running. */
  boolean isConnected() {
    return server.equals(hosts.machine(id).process());
  }

  /** The positions of the keyspaces that the arguments {@code [KEYSPACE [TABLE]]} select. */
  List<Integer> keyspaces() throws OptionException {
    String[] name = args.operand(1).split("\\.", 2);
    String table = name.length > 1 ? name[1] : args.operand(2);
    List<Integer> found =
        IntStream.range(0, settings().keyspaces().size())
            .filter(each -> name[0].isEmpty() || keyspace(each).equals(name[0]))
            .boxed()
            .toList();
    if (found.isEmpty()) {
      throw args.error("Keyspace [" + name[0] + "] does not exist.");
    }
    if (!table.isEmpty() && !table.equals(TABLE)) {
      throw args.error("Unknown table " + table + "; each keyspace has the one table " + TABLE);
    }
    return found;
  }

  String keyspace(int position) {
    return settings().keyspaces().get(position).name();
  }

  /** The state of the tables, which only the storage engine has. */
  List<StorageStatus.Table> tables() throws OptionException {
    if (!settings().engine().isEnabled()) {
      throw args.error(StoreReason.NO_STORAGE_ENGINE.template());
    }
    return node().storage().tables();
  }

  static String hostId(NodeId node) {
    return UUID.nameUUIDFromBytes(node.name().getBytes(StandardCharsets.UTF_8)).toString();
  }

  static String size(long bytes) {
    List<String> units = List.of("bytes", "KiB", "MiB", "GiB", "TiB");
    int unit =
        Math.min(units.size() - 1, (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
    return Quantities.number(
            (double) Math.round(100.0 * (double) bytes / (double) (1L << (10 * unit))) / 100)
        + " "
        + units.get(unit);
  }
}
