package dev.skew.training.generate;

import dev.skew.rehearse.scenario.Scenario;

/**
 * A generated incident, which was verified with its seed.
 *
 * @param text an ordinary drill file, whose one cause is named after the kind of fault
 * @param scenario the result of reading that text
 * @param responder a script for the on-call shell that knows the cause
 */
public record GeneratedIncident(long seed, String text, Scenario scenario, String responder) {}
