/**
 * Exporters for processes and machines, with the names, types, labels and blind spots of the real
 * ones.
 *
 * <p>An {@link dev.skew.observe.telemetry.Exporter} reads the counters of one process or machine; a
 * process's counters reset when it restarts. This package may use {@code world} up to {@code
 * workload}, but not checkers or faults, because an exporter sees only its process's state.
 */
@NullMarked
package dev.skew.observe.exporter;

import org.jspecify.annotations.NullMarked;
