package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.OptionalLong;

/**
 * The inputs that determine a run. Equal requests give equal trace hashes on any machine.
 *
 * @param commands the operator's commands, in time order
 * @param untilNanos when to stop; empty for the scenario's duration
 */
public record RunRequest(
    Scenario scenario, long seed, List<TimedCommand> commands, OptionalLong untilNanos) {

  public RunRequest {
    commands = List.copyOf(commands);
    for (int i = 1; i < commands.size(); i++) {
      if (commands.get(i).atNanos() < commands.get(i - 1).atNanos()) {
        throw new IllegalArgumentException("commands out of order at " + commands.get(i));
      }
    }
  }

  /** A request for the whole scenario, without operator commands. */
  public static RunRequest of(Scenario scenario, long seed) {
    return new RunRequest(scenario, seed, List.of(), OptionalLong.empty());
  }

  /** The same seed, commands and end with another scenario. */
  public RunRequest withScenario(Scenario other) {
    return new RunRequest(other, seed, commands, untilNanos);
  }

  /** The latest virtual time of the run: its limit, or else the duration of the scenario. */
  public long endNanos() {
    return untilNanos.orElse(scenario.duration().toNanos());
  }
}
