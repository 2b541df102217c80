package dev.skew.system.mysql.fault;

import static dev.skew.system.mysql.fault.ServerFaults.action;
import static dev.skew.system.mysql.fault.ServerFaults.errorIf;
import static dev.skew.system.mysql.fault.ServerFaults.refusal;
import static dev.skew.system.mysql.fault.ServerFaults.send;

import dev.skew.kernel.Reason;
import dev.skew.system.mysql.fault.ServerFault.InstallPlugin;
import dev.skew.system.mysql.fault.ServerFault.ResetPersist;
import dev.skew.system.mysql.fault.ServerFault.SetGlobal;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.replica.Plugin;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.replica.ServerOrder.Scope;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.replica.ServerView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands for a server's variables and plugins. */
public final class ConfigFaults {

  private static final Flag<ServerVariable> VARIABLE =
      named("variable", List.of(ServerVariable.values()), ServerVariable::label);
  private static final Flag<Scope> SCOPE =
      Flag.choice(
          "scope",
          Scope.values(),
          Scope.GLOBAL,
          "until the next restart, also after it, or only after it");
  private static final Flag<Plugin> PLUGIN =
      named("plugin", List.of(Plugin.values()), Plugin::label);
  private static final Flag<Boolean> OFF = Flag.toggle("off", "uninstall the plugin");

  static final FaultType<SetGlobal> SET =
      action("set-global", SetGlobal.class)
          .with(VARIABLE, SetGlobal::variable)
          .with(
              Flag.count("value", null, "new value in MySQL's unit; 1 for ON and 0 for OFF"),
              SetGlobal::value)
          .with(SCOPE, SetGlobal::scope)
          .makeRecord("change a variable (SET GLOBAL, SET PERSIST)")
          .phrase("set {variable} to {value}[, with the scope {scope}]")
          .select(ServerFaults::select)
          .refuse(refusal((set, view) -> refuseSet(set.variable(), view)))
          .apply(
              send(
                  fault ->
                      new ServerOrder.SetVariable(fault.variable(), fault.value(), fault.scope())))
          .drillIf(SetGlobal::disablesLogExpiry, List.of("disk"))
          .causeIf(SetGlobal::disablesLogExpiry, List.of("binlog-retention"));

  public static final List<FaultType<?>> OTHERS =
      List.of(
          action("reset-persist", ResetPersist.class)
              .with(VARIABLE.optional("variable to remove (default: all)"), ResetPersist::variable)
              .makeRecord("remove persisted variables (RESET PERSIST)")
              .phrase("remove the persisted variables[ named {variable}]")
              .select(ServerFaults::select)
              .refuse(refusal(ConfigFaults::refuseReset))
              .apply(send(ConfigFaults::resetCommand)),
          action("install-plugin", InstallPlugin.class)
              .with(PLUGIN, InstallPlugin::plugin)
              .with(OFF, install -> !install.isInstalled())
              .make(
                  "install a plugin for semisynchronous replication (INSTALL PLUGIN)",
                  args -> new InstallPlugin(args.get(PLUGIN), !args.get(OFF)))
              .phrase("install the plugin {plugin}")
              .phraseIf("--off", "uninstall the plugin {plugin}")
              .select(ServerFaults::select)
              .refuse(refusal(ConfigFaults::refuseInstall))
              .apply(
                  send(fault -> new ServerOrder.SetPlugin(fault.plugin(), fault.isInstalled()))));

  private ConfigFaults() {}

  /** A required flag whose values have MySQL's names, in any case. */
  private static <T> Flag<T> named(String name, List<T> values, Function<T, String> label) {
    String all = String.join(", ", values.stream().map(label).toList());
    Function<String, T> read =
        text ->
            values.stream()
                .filter(each -> label.apply(each).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(
                    () -> new IllegalArgumentException("must be one of " + all + ", got " + text));
    return new Flag<>(name, "NAME", read, label, null, all);
  }

  private static Optional<Reason> refuseSet(ServerVariable variable, ServerView view) {
    return errorIf(
        !GlobalVariables.exists(variable, view),
        "ERROR 1193 (HY000): Unknown system variable '" + variable.label() + "'");
  }

  private static ServerOrder resetCommand(ResetPersist reset) {
    List<ServerVariable> all = List.of(ServerVariable.values());
    return new ServerOrder.ResetPersist(reset.variable().map(List::of).orElse(all));
  }

  private static Optional<Reason> refuseReset(ResetPersist reset, ServerView view) {
    return reset
        .variable()
        .flatMap(
            variable ->
                errorIf(
                    !view.persisted().containsKey(variable),
                    "ERROR 3615 (HY000): Variable %s does not exist in persisted config file"
                        .formatted(variable.label())));
  }

  private static Optional<Reason> refuseInstall(InstallPlugin install, ServerView view) {
    String name = install.plugin().label();
    return errorIf(view.isSuperReadOnly(), SourceFaults.SUPER_READ_ONLY)
        .or(
            () ->
                errorIf(
                    view.hasPlugin(install.plugin()) == install.isInstalled(),
                    install.isInstalled()
                        ? "ERROR 1125 (HY000): Function '" + name + "' already exists"
                        : "ERROR 1305 (42000): PLUGIN " + name + " does not exist"));
  }
}
