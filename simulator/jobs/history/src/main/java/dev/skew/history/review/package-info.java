/**
 * The review of episodes: the file in which a team keeps its answers, and the text chart of a
 * question.
 */
@NullMarked
package dev.skew.history.review;

import org.jspecify.annotations.NullMarked;
