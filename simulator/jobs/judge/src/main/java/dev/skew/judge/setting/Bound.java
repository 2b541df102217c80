package dev.skew.judge.setting;

/**
 * The benign event that limits how sensitive a setting can be.
 *
 * @param setting {@code threshold} or {@code for}
 * @param event the source of noise, such as a routine event
 * @param value the most extreme value, or the seconds for which the condition was true
 * @param text a sentence such as {@code 'for' is bounded by rolling-restart: the condition held for
 *     1m30s}
 */
public record Bound(String setting, String event, double value, String text) {}
