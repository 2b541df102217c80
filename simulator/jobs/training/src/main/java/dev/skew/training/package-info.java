/** Plays and scores drills for the command line, the HTTP API and agents. */
@NullMarked
package dev.skew.training;

import org.jspecify.annotations.NullMarked;
