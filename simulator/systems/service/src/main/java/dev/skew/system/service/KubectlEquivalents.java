package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.kubectl.KubectlCommand;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that a timeline uses in place of kubectl's changes to a deployment. */
final class KubectlEquivalents {
  private static final Set<String> DEPLOYMENT =
      Set.of(
          "deploy",
          "deployment",
          "deployments",
          "deploy.apps",
          "deployment.apps",
          "deployments.apps");

  /** An argument of {@code set env}: {@code NAME=VALUE}, or {@code NAME-} without a value. */
  private record Variable(String name, Optional<String> value) {
    private static final Pattern SYNTAX = Pattern.compile("(?<name>\\w+)(?:=(?<value>.+)|-)");

    static Optional<Variable> parse(String argument) {
      Matcher match = SYNTAX.matcher(argument);
      return match.matches()
          ? Optional.of(
              new Variable(match.group("name"), Optional.ofNullable(match.group("value"))))
          : Optional.empty();
    }

    ChaosLine change(String service) {
      return value.isPresent()
          ? chaos(RolloutFaults.Configure.class)
              .with("service", service)
              .with("set", name + "=" + value.get())
          : chaos(new RolloutFaults.Rollback(service, 0, /* releases= */ false, name));
    }
  }

  private KubectlEquivalents() {}

  /** Only new values of variables need no knowledge of the earlier rollouts. */
  static Optional<String> exact(KubectlCommand command) {
    boolean setsValues =
        command.verb().equals("set env")
            && command.options().isEmpty()
            && command.arguments().stream()
                .allMatch(each -> Variable.parse(each).flatMap(Variable::value).isPresent());
    return setsValues ? of(command) : Optional.empty();
  }

  static Optional<String> of(KubectlCommand command) {
    String service = command.name();
    // Only the commands of a cluster can name another namespace.
    if (!command.option("--namespace", KubernetesApi.NAMESPACE).equals(KubernetesApi.NAMESPACE)
        || !DEPLOYMENT.contains(command.kind())
        || !service.matches("[a-z0-9-]+")) {
      return Optional.empty();
    }
    Optional<ChaosLine> line =
        switch (command.verb()) {
          case "set env" ->
              command.arguments().stream()
                  .flatMap(each -> Variable.parse(each).stream())
                  .map(each -> each.change(service))
                  .reduce(ChaosLine::then);
          case "set image" ->
              Optional.of(
                  chaos(RolloutFaults.Release.class)
                      .with("service", service)
                      .with("version", tag(command.arguments())));
          case "rollout undo" ->
              Optional.of(chaos(new RolloutFaults.Rollback(service, 1, /* releases= */ false, "")));
          default -> Optional.empty();
        };
    return line.map(ChaosLine::toString);
  }

  /** The tag of the last {@code CONTAINER=IMAGE:TAG}, or a placeholder. */
  private static String tag(List<String> images) {
    String image = images.isEmpty() ? "" : images.get(images.size() - 1);
    int start = image.lastIndexOf(':') + 1;
    return start > 0 && start < image.length() ? image.substring(start) : "VERSION";
  }
}
