package dev.skew.rehearse.tune;

import dev.skew.observe.alert.Rule;

/**
 * A rule with another threshold, another {@code for}, or as it stands in its file.
 *
 * @param steps how far it is from that, in places of the two scales
 */
public record Version(Rule.Alerting rule, int steps) {}
