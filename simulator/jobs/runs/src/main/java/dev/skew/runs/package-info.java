/** Runs a scenario with one seed, and reports it. The entry point is {@link SeedJob}. */
@NullMarked
package dev.skew.runs;

import org.jspecify.annotations.NullMarked;
