package dev.skew.rehearse.scene;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The servers of one system whose mechanism can be shown.
 *
 * @param lastWrittenKey gives the key that an operator has last written, or the empty key
 */
public record ServerGroup(
    String role, Mechanism mechanism, List<Machine> machines, Supplier<String> lastWrittenKey) {

  /** More servers do not fit in the view with their internals. */
  public static final int MAX_SERVERS = 12;

  /** The groups of a cluster, in the order of their systems. */
  public static List<ServerGroup> of(Premises premises) {
    List<ServerGroup> groups = new ArrayList<>();
    for (SceneSource source : Plugins.of(SceneSource.class)) {
      List<Machine> machines =
          premises.machines().stream().filter(each -> each.role().equals(source.name())).toList();
      if (!machines.isEmpty() && machines.size() <= MAX_SERVERS) {
        Supplier<String> lastWrittenKey = () -> premises.lastWrittenKey(source.name());
        source
            .mechanism()
            .ifPresent(
                each -> groups.add(new ServerGroup(source.name(), each, machines, lastWrittenKey)));
      }
    }
    return groups;
  }

  /**
   * The current internals of the servers that have a process.
   *
   * @param key empty for the key that an operator has last written, or else the system's default
   */
  public Map<NodeId, Internals> inspect(String key, long nowNanos) {
    Map<NodeId, NodeProcess> processes = new TreeMap<>();
    for (Machine machine : machines) {
      Optional.ofNullable(handleOf(machine).process())
          .filter(mechanism::canRead)
          .ifPresent(each -> processes.put(machine.id(), each));
    }
    String chosen = userKey(key);
    String shown =
        chosen.isEmpty()
            ? processes.values().stream()
                .flatMap(each -> mechanism.firstKey(each).stream())
                .findFirst()
                .orElse("")
            : chosen;
    Map<NodeId, Internals> internals = new TreeMap<>();
    processes.forEach(
        (node, process) -> internals.put(node, mechanism.inspect(process, shown, nowNanos)));
    return internals;
  }

  /** The given key, or else the one that an operator has last written; empty if there is none. */
  public String userKey(String key) {
    return key.isEmpty() ? lastWrittenKey.get() : key;
  }

  List<NodeId> members() {
    return machines.stream().map(Machine::id).toList();
  }

  static NodeHandle handleOf(Machine machine) {
    return Objects.requireNonNull(machine.handle());
  }
}
