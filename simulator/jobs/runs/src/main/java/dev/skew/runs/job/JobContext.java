package dev.skew.runs.job;

import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.parallel.Workers;
import java.time.Instant;

/**
 * What the caller of a job supplies besides the request.
 *
 * @param memory bounds recorded history
 * @param now the wall time to which relative times, such as {@code 7d}, refer
 */
public record JobContext(
    SimulationRunner runner,
    Workers workers,
    MemoryLimit memory,
    Instant now,
    JobObserver observer) {}
