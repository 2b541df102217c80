package dev.skew.serve.sandbox;

import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;

/**
 * The result of a command that a sandbox executed, rejected or scheduled.
 *
 * @param index the command's zero-based index in the sandbox
 * @param atNanos the virtual time of the command
 * @param outcome the events that it caused at that time
 * @param isScheduled whether that time is yet to come
 */
public record CommandResult(
    int index, long atNanos, String line, List<FaultEvent> outcome, boolean isScheduled) {}
