/** Finds the services, traffic and metric names of a team in its real metrics. */
@NullMarked
package dev.skew.setup.metrics;

import org.jspecify.annotations.NullMarked;
