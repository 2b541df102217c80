package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.metrics.Finding;
import java.util.List;

/**
 * The result of fitting.
 *
 * @param findings the findings of the analysis, in the same order, with fitted times and sizes
 * @param series the worst fit first; those that are constant in both come last
 * @param unexplained where the simulation differs from the recording, one sentence each
 * @param initialError the error before fitting
 * @param error the root mean square of the errors of the series that vary, from 0 to 1
 * @param runs how many simulations were run
 */
public record Fit(
    List<Finding> findings,
    List<ComparedSeries> series,
    List<String> unexplained,
    double initialError,
    double error,
    int runs) {}
