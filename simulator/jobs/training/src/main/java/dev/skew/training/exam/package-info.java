/** The drills that an agent may play, their clock, and the file that keeps its results. */
@NullMarked
package dev.skew.training.exam;

import org.jspecify.annotations.NullMarked;
