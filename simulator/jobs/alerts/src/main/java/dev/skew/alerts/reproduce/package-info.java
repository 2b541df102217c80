/** Writes the runs of a tuning as scenarios that a sandbox can repeat. */
@NullMarked
package dev.skew.alerts.reproduce;

import org.jspecify.annotations.NullMarked;
