/**
 * Uses the result of a tuning: formats it, checks requirements on it, and applies it to rule files.
 */
@NullMarked
package dev.skew.rehearse.tune.report;

import org.jspecify.annotations.NullMarked;
