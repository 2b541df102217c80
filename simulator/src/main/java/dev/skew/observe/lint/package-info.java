/**
 * Mistakes of rules that can be seen without any data: what parses, and never fires, or always
 * does, or means something else.
 *
 * <p>{@link RuleLint} looks at the syntax trees of rules and gives findings, each with its place,
 * the reason and what would be better. {@link SelectorCoverage} finds the rules that a given set of
 * series cannot exercise.
 */
@NullMarked
package dev.skew.observe.lint;

import org.jspecify.annotations.NullMarked;
