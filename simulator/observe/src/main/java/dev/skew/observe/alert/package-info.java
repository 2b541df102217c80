/**
 * Prometheus alerting and recording rules, read from rule files and evaluated in virtual time.
 *
 * <p>{@link RuleFile} is a parsed file. {@link RuleEngine} evaluates groups step by step during a
 * run; {@link RuleReplay} computes the same transitions for a finished run, much faster. This
 * package reads series only through queries, and must not depend on notification routing.
 */
@NullMarked
package dev.skew.observe.alert;

import org.jspecify.annotations.NullMarked;
