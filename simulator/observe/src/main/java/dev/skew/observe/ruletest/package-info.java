/**
 * Rule unit tests in the format of {@code promtool test rules}.
 *
 * <p>{@link RuleTestFile} parses and runs a test file; {@link RuleTestWriter} generates one from a
 * run. Neither opens files itself.
 */
@NullMarked
package dev.skew.observe.ruletest;

import org.jspecify.annotations.NullMarked;
