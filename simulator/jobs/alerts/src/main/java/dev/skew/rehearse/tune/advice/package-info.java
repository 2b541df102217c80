/**
 * Drives a tuning. A {@link dev.skew.rehearse.tune.advice.Tuner} hands out trials and turns their
 * outcomes into the scores and recommendations of a {@link dev.skew.rehearse.tune.advice.Tuning}.
 */
@NullMarked
package dev.skew.rehearse.tune.advice;

import org.jspecify.annotations.NullMarked;
