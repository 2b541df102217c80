/** The metrics of a Pekko node, as Kamon's Prometheus reporter serves them. */
@NullMarked
package dev.skew.system.pekko.telemetry;

import org.jspecify.annotations.NullMarked;
