/**
 * Lessons: short steps on a running system, without a time limit or a score. A {@link
 * dev.skew.training.lesson.Tutor} decides on each step, for the terminal and for the server alike.
 */
@NullMarked
package dev.skew.training.lesson;

import org.jspecify.annotations.NullMarked;
