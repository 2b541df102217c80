package dev.skew.serve.sandbox;

import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;

/**
 * The result of a command that a sandbox executed or rejected.
 *
 * @param index the command's zero-based index in the sandbox
 * @param atNanos the virtual time of the command
 * @param outcome the events that it caused at that time
 */
public record CommandResult(int index, long atNanos, String line, List<FaultEvent> outcome) {}
