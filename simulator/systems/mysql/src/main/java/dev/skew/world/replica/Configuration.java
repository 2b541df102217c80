package dev.skew.world.replica;

import static dev.skew.world.replica.ServerVariable.READ_ONLY;
import static dev.skew.world.replica.ServerVariable.RPL_SEMI_SYNC_REPLICA_ENABLED;
import static dev.skew.world.replica.ServerVariable.RPL_SEMI_SYNC_SOURCE_ENABLED;
import static dev.skew.world.replica.ServerVariable.SUPER_READ_ONLY;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A server's startup configuration: its option file, then {@code mysqld-auto.cnf} (manual 5.1.9.3).
 * Values are in the units that MySQL displays.
 */
final class Configuration {

  final Map<ServerVariable, Long> file = new EnumMap<>(ServerVariable.class);

  /**
   * The persisted variables, in the order in which they were persisted, which is the order in which
   * they apply.
   */
  final Map<ServerVariable, Long> persisted = new LinkedHashMap<>();

  /** The source of each variable in the running process; an absent one has its default. */
  final Map<ServerVariable, VariableSource> sources = new EnumMap<>(ServerVariable.class);

  final Set<Plugin> plugins = EnumSet.noneOf(Plugin.class);

  private final boolean isSemiSync;

  /** {@code read_only} and {@code super_read_only}. */
  record ReadOnly(boolean isOn, boolean isSuper) {

    ReadOnly with(ServerVariable variable, boolean value) {
      return switch (variable) {
        case READ_ONLY -> new ReadOnly(value, isSuper && value);
        case SUPER_READ_ONLY -> new ReadOnly(isOn || value, value);
        default -> this;
      };
    }
  }

  Configuration(ReplicaSettings.Server settings, boolean isReplica) {
    isSemiSync = settings.semiSync();
    if (isReplica) {
      file.put(SUPER_READ_ONLY, 1L);
    }
    if (isSemiSync) {
      plugins.addAll(EnumSet.allOf(Plugin.class));
      persist(RPL_SEMI_SYNC_REPLICA_ENABLED, 1);
      persist(RPL_SEMI_SYNC_SOURCE_ENABLED, isReplica ? 0 : 1);
    }
  }

  void persist(ServerVariable variable, long value) {
    persisted.remove(variable);
    persisted.put(variable, value);
  }

  void persistReadOnly(boolean isOn) {
    persist(READ_ONLY, isOn ? 1 : 0);
    persist(SUPER_READ_ONLY, isOn ? 1 : 0);
    sources.put(READ_ONLY, VariableSource.DYNAMIC);
    sources.put(SUPER_READ_ONLY, VariableSource.DYNAMIC);
  }

  /** Whether the replica set is configured as semisynchronous and this server has the plugin. */
  boolean isSemiSync() {
    return isSemiSync && plugins.contains(Plugin.RPL_SEMI_SYNC_SOURCE);
  }

  boolean has(ServerVariable variable) {
    return variable.plugin().map(plugins::contains).orElse(true);
  }

  /** The read-only state at a start with this option file. */
  ReadOnly readOnlyAtStart(Map<ServerVariable, Long> options) {
    ReadOnly result = new ReadOnly(false, /* isSuper= */ false);
    result = result.with(READ_ONLY, options.getOrDefault(READ_ONLY, 0L) == 1);
    result = result.with(SUPER_READ_ONLY, options.getOrDefault(SUPER_READ_ONLY, 0L) == 1);
    for (Map.Entry<ServerVariable, Long> each : persisted.entrySet()) {
      result = result.with(each.getKey(), each.getValue() == 1);
    }
    return result;
  }
}
