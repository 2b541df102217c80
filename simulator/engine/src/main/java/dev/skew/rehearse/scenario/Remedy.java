package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultScript;
import java.time.Duration;

/**
 * An auto-remediation: a command triggered by an alert.
 *
 * @param alert the alert's name; the command runs each time the first alert of this name fires
 * @param after the delay between the alert and the command
 * @param act the operator command
 */
public record Remedy(String alert, Duration after, FaultScript act, String comment) {}
