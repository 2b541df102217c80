/**
 * Benchmarks of Skew, and comparisons with other implementations of the same work.
 *
 * <p>{@link dev.skew.benchmarks.HopBenchmark} passes messages between entities with every
 * competitor, {@link dev.skew.benchmarks.ClusterBenchmark} runs whole clusters, and {@link
 * dev.skew.benchmarks.RoundsMain} runs either in rounds and prints the results. Nothing imports
 * this package.
 */
@NullMarked
package dev.skew.benchmarks;

import org.jspecify.annotations.NullMarked;
