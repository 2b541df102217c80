package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ComposeFacts.Container;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The hints that differ in a Compose project: they name its services and its commands. */
record ComposeHints(ComposeFacts compose, List<Container> containers) {
  static final ComposeHints NONE = new ComposeHints(ComposeFacts.NONE, List.of());

  static ComposeHints of(Scenario scenario) {
    ComposeFacts compose = ComposeFacts.of(scenario);
    return new ComposeHints(compose, compose.containers(scenario.topology()));
  }

  /** Where to look; empty if the usual hint will do. */
  Optional<String> where(FaultClass cause) {
    if (!compose.isPresent()) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (cause.label()) {
          case "crash", "machine-down" ->
              "check for containers and targets that are down (docker compose ps -a, promql up)";
          case "pause" ->
              "check for a process that is running but unresponsive (docker compose exec SERVICE ps aux)";
          case "certificate" -> "search the logs for TLS errors (docker compose logs)";
          case "dns" -> "search the logs of the callers for failed lookups (docker compose logs)";
          case "bad-release" ->
              "compare the start of the symptoms with the last rollouts (docker compose ps, kubectl rollout history deployment/SERVICE)";
          case "bad-setting" ->
              "look for a recent change of a variable (docker compose exec SERVICE env, kubectl rollout history deployment/SERVICE)";
          default -> null;
        });
  }

  /** How to repair a fault in containers; empty if the usual hint will do. */
  Optional<String> repair(HiddenFault fault) {
    String services =
        fault.nodes().stream()
            .flatMap(node -> serviceOn(node).stream())
            .distinct()
            .collect(Collectors.joining(" "));
    if (services.isEmpty()) {
      return Optional.empty();
    }
    if (fault.repairedAs().equals(FaultClass.CRASH)) {
      return Optional.of("start the container (docker compose start " + services + ")");
    }
    return fault.repairedAs().equals(FaultClass.PAUSE)
        ? Optional.of("continue the process (docker compose kill -s CONT " + services + ")")
        : Optional.empty();
  }

  /** A machine, with its service if it is not named after that: {@code postgres-0 (db)}. */
  String describe(String node) {
    return serviceOn(node)
        .filter(service -> !service.equals(FaultLocations.kindOf(node)))
        .map(service -> node + " (" + service + ")")
        .orElse(node);
  }

  private Optional<String> serviceOn(String node) {
    return containers.stream()
        .filter(each -> each.node().name().equals(node))
        .map(each -> each.service().name())
        .findFirst();
  }
}
