package dev.skew.serve.sweep;

/**
 * A scenario as it is run.
 *
 * @param file its name, for people
 * @param model the number of the model version
 */
public record Workload(String file, String text, int model) {}
