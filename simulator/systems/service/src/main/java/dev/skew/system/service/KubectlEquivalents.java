package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands that a timeline uses in place of kubectl's changes to a deployment. */
final class KubectlEquivalents {
  private static final Pattern CHANGE =
      Pattern.compile(
          "kubectl (set env|set image|rollout undo) deploy(?:ments?)?(?:\\.apps)?[/ ]([a-z0-9-]+)(?: (.+))?");

  private KubectlEquivalents() {}

  /** Only new values of variables need no knowledge of the earlier rollouts. */
  static Optional<String> exact(List<String> words) {
    boolean setsValues =
        String.join(" ", words).startsWith("kubectl set env ")
            && words.stream()
                .skip(words.size() > 3 && words.get(3).contains("/") ? 4 : 5)
                .allMatch(word -> word.matches("\\w+=.+"));
    return setsValues ? of(words) : Optional.empty();
  }

  static Optional<String> of(List<String> words) {
    Matcher line = CHANGE.matcher(String.join(" ", words));
    if (!line.matches()) {
      return Optional.empty();
    }
    String service = line.group(2);
    String rest = Objects.requireNonNullElse(line.group(3), "");
    Stream<ChaosLine> commands =
        switch (line.group(1)) {
          case "set env" ->
              words.stream()
                  .filter(word -> word.matches("\\w+(=.+|-)"))
                  .map(change -> setVariable(service, change));
          case "set image" ->
              Stream.of(
                  chaos(RolloutFaults.Release.class)
                      .with("service", service)
                      .with(
                          "version",
                          rest.matches(".*:\\S+") ? rest.replaceAll(".*:", "") : "VERSION"));
          default -> Stream.of(chaos(new RolloutFaults.Rollback(service, 1, false, "")));
        };
    return commands.reduce(ChaosLine::then).map(ChaosLine::toString);
  }

  private static ChaosLine setVariable(String service, String change) {
    return change.contains("=")
        ? chaos(RolloutFaults.Configure.class).with("service", service).with("set", change)
        : chaos(new RolloutFaults.Rollback(service, 0, false, change.replaceFirst("-$", "")));
  }
}
