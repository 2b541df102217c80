/**
 * Seed sweeps distributed over the servers of a cluster, independent of HTTP. Idle workers take
 * seeds, including those of failed workers; a fault search runs on the server that received the
 * request.
 */
@NullMarked
package dev.skew.serve.sweep;

import org.jspecify.annotations.NullMarked;
