/**
 * Uses the result of a tuning: formats it, checks requirements on it, and applies it to rule files.
 */
@NullMarked
package dev.skew.alerts.report;

import org.jspecify.annotations.NullMarked;
