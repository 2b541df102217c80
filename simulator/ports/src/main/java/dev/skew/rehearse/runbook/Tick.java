package dev.skew.rehearse.runbook;

/**
 * A manual check-off of a step.
 *
 * @param runbook its name
 * @param step counted from 1; 0 resets the checklist
 * @param atNanos the virtual time
 */
public record Tick(String runbook, int step, long atNanos) {}
