package dev.skew.rehearse.meter;

/**
 * What a meter may use besides the cluster.
 *
 * @param exactSamples up to which a quantile is exact
 * @param scope the operations that it is about
 */
public record MeterContext(Verdicts verdicts, int exactSamples, WorkloadScope scope) {}
