package dev.skew.training.lesson;

/**
 * Something that the learner has done in place of a step's action, or besides it.
 *
 * @param text plain sentences
 * @param step going back to this step undoes it
 */
public record Slip(String text, int step) {}
