/** Readers of Compose files and Grafana dashboards. */
@NullMarked
package dev.skew.setup.read;

import org.jspecify.annotations.NullMarked;
