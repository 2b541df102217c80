/**
 * Finds the smallest edits that end a rule's noise, from the shapes of its marked episodes.
 *
 * <p>Evaluating every candidate on weeks of history would be slow. But a looser rule can fire only
 * while the original condition was true, so the values during its episodes are enough to forecast
 * an edit. {@code Loosening} tries each longer {@code for}, alone and with a round threshold just
 * above the noise that would remain, as well as minimum counts and excluded label values. It
 * prefers edits that lose no real episode, then those that keep the budget of noise, then those
 * that would catch a milder incident, and then the smallest. Forecasts only rank the edits; the
 * rule engine measures any that is reported.
 */
@NullMarked
package dev.skew.history.edit;

import org.jspecify.annotations.NullMarked;
