/**
 * Prometheus alerting and recording rules, read from rule files and evaluated in virtual time.
 *
 * <p>{@link RuleFile} is a parsed file. {@link RuleEngine} evaluates groups step by step during a
 * run; {@link RuleReplay} computes the same transitions for a finished run, much faster. This
 * package reads series only through queries, and must not depend on notification routing.
 *
 * <p>A replay replaces the instant queries of a rule with range queries, and feeds their steps to
 * the same state machine. Variants of a rule that differ only in {@code for} share those queries,
 * which makes a search over settings affordable. This is exact only if a rule reads nothing but the
 * output of earlier rules. Groups that read their own or later output, such as {@code ALERTS}, are
 * therefore evaluated step by step.
 */
@NullMarked
package dev.skew.observe.alert;

import org.jspecify.annotations.NullMarked;
