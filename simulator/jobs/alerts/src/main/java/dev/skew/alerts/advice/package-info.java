/**
 * Drives a tuning. A {@link dev.skew.alerts.advice.Tuner} hands out trials and turns their outcomes
 * into the scores and recommendations of a {@link dev.skew.alerts.advice.Tuning}.
 */
@NullMarked
package dev.skew.alerts.advice;

import org.jspecify.annotations.NullMarked;
