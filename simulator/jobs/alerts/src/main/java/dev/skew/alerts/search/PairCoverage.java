package dev.skew.alerts.search;

/**
 * How often two fault kinds were scheduled together; possibly never.
 *
 * @param runs runs that included both
 * @param violations the runs with both that violated a property
 */
public record PairCoverage(String first, String second, int runs, int violations) {}
