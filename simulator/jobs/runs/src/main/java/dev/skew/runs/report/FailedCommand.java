package dev.skew.runs.report;

import dev.skew.world.fault.FaultCommand;

/** A command of a run that was refused or failed, the first time that it did for this reason. */
record FailedCommand(long atNanos, FaultCommand command, String reason) {}
