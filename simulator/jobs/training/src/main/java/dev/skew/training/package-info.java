/**
 * The entry points of training. {@link dev.skew.training.DrillJob} plays one drill for the command
 * line, the HTTP API or an agent, and {@link dev.skew.training.ScoreJob} plays many with one
 * script.
 */
@NullMarked
package dev.skew.training;

import org.jspecify.annotations.NullMarked;
