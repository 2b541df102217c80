package dev.skew.alerts.search;

/**
 * A run of a search that has neither violated its expectations nor shown that they hold.
 *
 * @param scenario the text of a file that repeats it
 * @param reason its first undecided expectation, with the cause
 */
public record UndecidedRun(long seed, String scenario, String reason) {}
