package dev.skew.system.mysql.status;

import dev.skew.system.mysql.server.OptionFile;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.VariableValues;
import dev.skew.world.replica.Plugin;
import dev.skew.world.replica.ServerVariable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The tables about a server's status counters, variables and plugins. */
public record VariableTables(ServerReport server) {

  public static final String PERSISTED_FILE = "/var/lib/mysql/mysqld-auto.cnf";

  /** A plugin that {@code SHOW PLUGINS} lists. The built-in ones are omitted. */
  private record Installed(String name, String type, String library) {}

  public ServerTable<StatusField> fields(List<StatusField> fields) {
    return new ServerTable<>(
            fields.stream().sorted(Comparator.comparing(StatusField::name)).toList())
        .text("VARIABLE_NAME", StatusField::name)
        .text("VARIABLE_VALUE", each -> String.valueOf(each.value().apply(server)));
  }

  public ServerTable<?> persisted() {
    Map<ServerVariable, Long> persisted = server.view().persisted();
    return new ServerTable<>(List.copyOf(persisted.entrySet()))
        .text("VARIABLE_NAME", each -> each.getKey().label())
        .text("VARIABLE_VALUE", each -> VariableValues.text(each.getKey(), each.getValue()));
  }

  /** Lists the variables that can be set. */
  public ServerTable<?> info() {
    List<ServerVariable> variables =
        Stream.of(ServerVariable.values())
            .filter(each -> GlobalVariables.exists(each, server.view()))
            .sorted(Comparator.comparing(ServerVariable::label))
            .toList();
    return new ServerTable<>(variables)
        .text("VARIABLE_NAME", ServerVariable::label)
        .text("VARIABLE_SOURCE", each -> server.view().source(each).name())
        .text("VARIABLE_PATH", this::path);
  }

  private String path(ServerVariable variable) {
    return switch (server.view().source(variable)) {
      case GLOBAL -> OptionFile.PATH;
      case PERSISTED -> PERSISTED_FILE;
      case COMPILED, DYNAMIC -> "";
    };
  }

  public ServerTable<?> plugins() {
    Stream<Installed> semiSync =
        Stream.of(Plugin.values())
            .filter(server.view()::hasPlugin)
            .map(each -> new Installed(each.label(), "REPLICATION", library(each)));
    return new ServerTable<>(
            Stream.concat(Stream.of(new Installed("clone", "CLONE", "mysql_clone.so")), semiSync)
                .toList())
        .text("PLUGIN_NAME", Installed::name)
        .text("PLUGIN_STATUS", each -> "ACTIVE")
        .text("PLUGIN_TYPE", Installed::type)
        .text("PLUGIN_LIBRARY", Installed::library)
        .text("PLUGIN_LICENSE", each -> "GPL");
  }

  public static String library(Plugin plugin) {
    return plugin == Plugin.RPL_SEMI_SYNC_SOURCE ? "semisync_source.so" : "semisync_replica.so";
  }
}
