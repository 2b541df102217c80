/** Builds the cluster of a scenario and advances it through virtual time. */
@NullMarked
package dev.skew.rehearse.run;

import org.jspecify.annotations.NullMarked;
