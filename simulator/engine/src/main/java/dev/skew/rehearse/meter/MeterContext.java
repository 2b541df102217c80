package dev.skew.rehearse.meter;

/**
 * The inputs of a meter other than the cluster.
 *
 * @param exactSamples the number of samples up to which quantiles are exact
 * @param scope the operations to measure
 */
public record MeterContext(Verdicts verdicts, int exactSamples, WorkloadScope scope) {}
