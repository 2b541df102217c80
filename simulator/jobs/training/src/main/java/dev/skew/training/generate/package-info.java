/** Generates incidents for a scenario from the fault catalogs, and verifies them by simulation. */
@NullMarked
package dev.skew.training.generate;

import org.jspecify.annotations.NullMarked;
