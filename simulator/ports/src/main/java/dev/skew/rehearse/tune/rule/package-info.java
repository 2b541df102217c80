/**
 * Analyzes alert rules without running them: what they read, their thresholds, and the settings
 * that a tuning tries.
 */
@NullMarked
package dev.skew.rehearse.tune.rule;

import org.jspecify.annotations.NullMarked;
