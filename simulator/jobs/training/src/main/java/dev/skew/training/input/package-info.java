/** Reads a team's courses, drills and scenarios from disk, with the files that belong to them. */
@NullMarked
package dev.skew.training.input;

import org.jspecify.annotations.NullMarked;
