package dev.skew.serve.agent.author;

import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;

/**
 * A scenario that is ready to run.
 *
 * @param text its source
 * @param warnings what will not work as its author may expect
 */
record Replay(
    String text,
    RunRequest run,
    AlertingConfig alerting,
    boolean hasOwnRules,
    List<String> warnings) {}
