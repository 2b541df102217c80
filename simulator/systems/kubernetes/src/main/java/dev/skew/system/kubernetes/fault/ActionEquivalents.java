package dev.skew.system.kubernetes.fault;

import dev.skew.rehearse.shell.kubectl.KubectlCommand;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The commands that a timeline uses in place of kubectl's changes to a simulated cluster. */
public final class ActionEquivalents {

  private final KubectlCommand command;

  private ActionEquivalents(KubectlCommand command) {
    this.command = command;
  }

  public static Optional<String> of(KubectlCommand command) {
    return new ActionEquivalents(command).line().map(ChaosLine::toString);
  }

  /** The equivalent command, unless it leaves out a part of the command or has a placeholder. */
  public static Optional<String> exact(KubectlCommand command) {
    return new ActionEquivalents(command).isExact() ? of(command) : Optional.empty();
  }

  private boolean isExact() {
    Set<String> given = new TreeSet<>(command.options().keySet());
    given.remove("--namespace");
    boolean keepsOptions =
        switch (command.verb()) {
          case "scale" -> given.equals(Set.of("--replicas"));
          case "patch" ->
              given.contains("--patch") && Set.of("--patch", "--type").containsAll(given);
          case "delete" -> Set.of("--grace-period").containsAll(given);
          case "set resources" -> given.size() == 1 && resourceMistake().isPresent();
          default -> false;
        };
    return keepsOptions && !command.name().isEmpty() && command.arguments().isEmpty();
  }

  /** A change of one limit or one request. */
  private Optional<ChaosLine> resourceMistake() {
    boolean isLimit = command.options().containsKey("--limits");
    String[] parts = command.option(isLimit ? "--limits" : "--requests", "").split("=", -1);
    return parts.length == 2 && parts[0].matches("cpu|memory")
        ? Optional.of(
            on(KubeFaults.Break.class)
                .with("with", parts[0] + (isLimit ? "-limit" : "-request"))
                .with("amount", parts[1]))
        : Optional.empty();
  }

  private Optional<ChaosLine> line() {

    return Optional.ofNullable(
        switch (command.verb()) {
          case "scale" ->
              on(KubeAction.Scale.class).with("replicas", command.option("--replicas", "COUNT"));
          case "patch" ->
              given(on(KubeAction.Patch.class), "type")
                  .with("patch", command.option("--patch", "JSON"));
          case "delete" ->
              command.options().containsKey("--force")
                  ? on(KubeAction.Delete.class).with("grace-period", 0)
                  : given(on(KubeAction.Delete.class), "grace-period");
          case "rollout restart" -> on(KubeAction.Restart.class);
          case "rollout undo" -> given(on(KubeAction.Undo.class), "to-revision");
          case "rollout pause", "rollout resume" ->
              on(KubeAction.Patch.class)
                  .with(
                      "patch",
                      "{\"spec\":{\"paused\":" + command.verb().equals("rollout pause") + "}}");
          case "set resources" ->
              resourceMistake().orElse(on(KubeAction.Patch.class).with("patch", "JSON"));
          case "set image", "set env", "set selector", "label", "annotate", "taint" ->
              on(KubeAction.Patch.class).with("patch", "JSON");
          case "create" -> command.kind().equals("job") ? trigger() : apply();
          case "apply", "replace", "autoscale" -> apply();
          case "drain" -> ChaosLine.chaos(KubeFaults.Drain.class).on(name());
          case "cordon" -> ChaosLine.chaos(Mitigation.Cordon.class).on(name());
          case "uncordon" -> ChaosLine.chaos(Mitigation.Uncordon.class).on(name());
          default -> null;
        });
  }

  private ChaosLine trigger() {
    String source = command.option("--from", "cronjob/NAME");
    return given(ChaosLine.chaos(KubeAction.Trigger.class).with("object", source), "namespace")
        .with("job", name());
  }

  private static ChaosLine apply() {
    return ChaosLine.chaos(KubeAction.Apply.class).with("manifest", "JSON");
  }

  private String name() {
    return command.name().isEmpty() ? "NAME" : command.name();
  }

  /** Starts a line for the object of the command. */
  private ChaosLine on(Class<? extends Fault> type) {
    String object =
        ObjectKind.named(command.kind()).map(ObjectKind::singular).orElse("KIND") + "/" + name();
    return given(ChaosLine.chaos(type).with("object", object), "namespace");
  }

  private ChaosLine given(ChaosLine line, String option) {
    return line.withOptional(option, command.option("--" + option, ""));
  }
}
