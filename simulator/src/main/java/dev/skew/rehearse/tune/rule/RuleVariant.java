package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;

/**
 * A rule with its original or a changed threshold and {@code for}.
 *
 * @param steps its distance from the original, in candidate steps of both settings
 */
public record RuleVariant(Rule.Alerting rule, int steps) {}
