/**
 * Adopts a team's names from its rules, so that the rules can be tested without a profile.
 *
 * <p>Metric names become presets and assumed bindings of the profile. Label values that name
 * something, such as a namespace, become a view of a run's series for each alert, so that all
 * alerts share the same runs. Values that an exporter defines never change.
 */
@NullMarked
package dev.skew.rehearse.adopt;

import org.jspecify.annotations.NullMarked;
