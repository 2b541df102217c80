/**
 * Background jobs, independent of HTTP. {@link Jobs} runs them and stores their results.
 *
 * <p>A sweep is distributed over the servers of a cluster: idle workers take seeds, including those
 * of failed workers. Every other job is a {@link Task}, which runs on the server that accepted it.
 */
@NullMarked
package dev.skew.serve.job;

import org.jspecify.annotations.NullMarked;
