/**
 * Static analysis of rules that parse but never fire, always fire or do not do what was intended.
 *
 * <p>{@link RuleLint} inspects syntax trees and returns findings with a position, a reason and a
 * suggestion. {@link SelectorCoverage} finds the rules that a given set of series cannot exercise.
 */
@NullMarked
package dev.skew.observe.lint;

import org.jspecify.annotations.NullMarked;
