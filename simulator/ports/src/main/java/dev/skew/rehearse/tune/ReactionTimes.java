package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.plugin.Plugin;
import java.time.Duration;
import java.util.List;

/**
 * A system with settings that can delay its reaction to a fault, such as the timeout of a lease.
 */
public interface ReactionTimes extends Plugin {

  /** The delays that a scenario sets. A quick coverage map simulates each fault for longer. */
  List<Duration> reactionTimes(Scenario scenario);
}
