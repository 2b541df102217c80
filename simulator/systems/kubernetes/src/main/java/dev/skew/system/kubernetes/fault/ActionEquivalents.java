package dev.skew.system.kubernetes.fault;

import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The commands that a timeline uses in place of kubectl's changes to a simulated cluster. */
public final class ActionEquivalents {

  private static final Map<String, String> ALIASES = Map.of("-n", "--namespace", "-p", "--patch");
  private static final Pattern TAKES_VALUE =
      Pattern.compile(
          "-[nplfc]|--(namespace|patch|type|replicas|to-revision|grace-period|from|timeout|limits|requests)");

  /** By command, the options with which its equivalent is exact, apart from the namespace. */
  private static final Map<String, String> EXACT =
      Map.of(
          "scale", "--replicas",
          "patch", "--patch( --type)?",
          "delete", "(--grace-period)?",
          "set resources", "--limits|--requests");

  private final List<String> operands = new ArrayList<>();
  private final Map<String, String> options = new TreeMap<>();

  private ActionEquivalents(List<String> words) {
    Iterator<String> rest = words.iterator();
    while (rest.hasNext()) {
      String word = rest.next();
      String[] parts = word.split("=", 2);
      if (word.startsWith("-")) {
        String value =
            parts.length > 1
                ? parts[1]
                : TAKES_VALUE.matcher(word).matches() && rest.hasNext() ? rest.next() : "";
        options.put(ALIASES.getOrDefault(parts[0], parts[0]), value);
      } else {
        operands.add(word);
      }
    }
  }

  public static Optional<String> of(List<String> words) {
    return words.get(0).equals("kubectl")
        ? new ActionEquivalents(words.subList(1, words.size())).line().map(ChaosLine::toString)
        : Optional.empty();
  }

  /** The same, unless the command leaves out a part of the line or has a placeholder. */
  public static Optional<String> exact(List<String> words) {
    return new ActionEquivalents(words.subList(1, words.size())).isExact()
        ? of(words)
        : Optional.empty();
  }

  private boolean isExact() {
    int object = command().split(" ", -1).length;
    List<String> names = new ArrayList<>(options.keySet());
    names.remove("--namespace");
    return EXACT.containsKey(command())
        && String.join(" ", names).matches(EXACT.get(command()))
        && operands.size() == object + (operand(object).contains("/") ? 1 : 2)
        && (!command().equals("set resources") || resourceMistake().isPresent());
  }

  private String command() {
    return operand(0).matches("rollout|set|create") ? operand(0) + " " + operand(1) : operand(0);
  }

  /** A change of one limit or one request. */
  private Optional<ChaosLine> resourceMistake() {
    boolean isLimit = options.containsKey("--limits");
    String[] parts = options.getOrDefault(isLimit ? "--limits" : "--requests", "").split("=", -1);
    return parts.length == 2 && parts[0].matches("cpu|memory")
        ? Optional.of(
            on(KubeFaults.Break.class, 2)
                .with("with", parts[0] + (isLimit ? "-limit" : "-request"))
                .with("amount", parts[1]))
        : Optional.empty();
  }

  private Optional<ChaosLine> line() {
    String command = command();
    return Optional.ofNullable(
        switch (command) {
          case "scale" ->
              on(KubeAction.Scale.class, 1)
                  .with("replicas", options.getOrDefault("--replicas", "COUNT"));
          case "patch" ->
              given(on(KubeAction.Patch.class, 1), "type")
                  .with("patch", options.getOrDefault("--patch", "JSON"));
          case "delete" ->
              options.containsKey("--force")
                  ? on(KubeAction.Delete.class, 1).with("grace-period", 0)
                  : given(on(KubeAction.Delete.class, 1), "grace-period");
          case "rollout restart" -> on(KubeAction.Restart.class, 2);
          case "rollout undo" -> given(on(KubeAction.Undo.class, 2), "to-revision");
          case "rollout pause", "rollout resume" ->
              on(KubeAction.Patch.class, 2)
                  .with("patch", "{\"spec\":{\"paused\":" + command.endsWith("pause") + "}}");
          case "set resources" ->
              resourceMistake().orElse(on(KubeAction.Patch.class, 2).with("patch", "JSON"));
          case "set image", "set env", "set selector" ->
              on(KubeAction.Patch.class, 2).with("patch", "JSON");
          case "label", "annotate", "taint" -> on(KubeAction.Patch.class, 1).with("patch", "JSON");
          case "create job" ->
              given(
                      ChaosLine.chaos(KubeAction.Trigger.class)
                          .with("object", options.getOrDefault("--from", "cronjob/NAME")),
                      "namespace")
                  .with("job", name(2));
          case "drain" -> ChaosLine.chaos(KubeFaults.Drain.class).on(name(1));
          case "cordon" -> ChaosLine.chaos(Mitigation.Cordon.class).on(name(1));
          case "uncordon" -> ChaosLine.chaos(Mitigation.Uncordon.class).on(name(1));
          default ->
              operand(0).matches("apply|create|replace|autoscale")
                  ? ChaosLine.chaos(KubeAction.Apply.class).with("manifest", "JSON")
                  : null;
        });
  }

  private String operand(int index) {
    return index < operands.size() ? operands.get(index) : "";
  }

  private String name(int index) {
    return operand(index).isEmpty() ? "NAME" : operand(index);
  }

  /** Starts a command for the object at an operand. */
  private ChaosLine on(Class<? extends Fault> type, int index) {
    String[] parts =
        operand(index).contains("/")
            ? operand(index).split("/", 2)
            : new String[] {operand(index), name(index + 1)};
    String object =
        ObjectKind.named(parts[0]).map(ObjectKind::singular).orElse("KIND") + "/" + parts[1];
    return given(ChaosLine.chaos(type).with("object", object), "namespace");
  }

  private ChaosLine given(ChaosLine line, String option) {
    return line.withOptional(option, options.getOrDefault("--" + option, ""));
  }
}
