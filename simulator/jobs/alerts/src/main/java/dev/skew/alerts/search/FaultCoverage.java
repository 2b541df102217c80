package dev.skew.alerts.search;

/**
 * How often a fault variant was scheduled, alone or with others; possibly never.
 *
 * @param strength its flags, or the name of its size in a catalog; empty if the kind has only one
 *     strength
 * @param runs runs that included it
 * @param outages the runs with an SLO violation
 * @param violations the runs that violated a property
 */
public record FaultCoverage(
    String kind, String target, String strength, int runs, int outages, int violations) {}
