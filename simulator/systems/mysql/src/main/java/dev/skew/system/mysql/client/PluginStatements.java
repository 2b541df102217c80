package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.StatementForm.form;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.system.mysql.status.VariableTables;
import dev.skew.world.replica.Plugin;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** {@code INSTALL PLUGIN} and {@code UNINSTALL PLUGIN}. The clone plugin is always installed. */
final class PluginStatements {

  static final List<StatementForm> FORMS =
      List.of(
          form(
              "install plugin clone soname .*",
              (match, server) ->
                  Turn.fail(1, "ERROR 1125 (HY000): Function 'clone' already exists")),
          form("install plugin (\\w+) soname ['\"]([^'\"]*)['\"]", PluginStatements::install),
          form(
              "uninstall plugin (\\w+)",
              (match, server) ->
                  MysqlActions.runChaos(
                      chaos(new ServerFault.InstallPlugin(named(match.group(1)), false)), server)));

  private PluginStatements() {}

  private static Turn install(Matcher match, ServerReport server) {
    Plugin plugin = named(match.group(1));
    if (!match.group(2).equals(VariableTables.library(plugin))) {
      throw StatementException.unsupported(
          "the library of this plugin is " + VariableTables.library(plugin));
    }
    return MysqlActions.runChaos(chaos(new ServerFault.InstallPlugin(plugin, true)), server);
  }

  private static Plugin named(String name) {
    return Stream.of(Plugin.values())
        .filter(each -> each.label().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                StatementException.unsupported(
                    "the plugins are rpl_semi_sync_source and rpl_semi_sync_replica"));
  }
}
