/** Readers of Compose files and Grafana dashboards. */
@NullMarked
package dev.skew.rehearse.init.read;

import org.jspecify.annotations.NullMarked;
