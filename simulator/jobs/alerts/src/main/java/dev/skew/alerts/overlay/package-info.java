/**
 * Lays faults over recorded traffic, and evaluates unchanged rules on the result. {@link Overlays}
 * gives the {@link RuleResponse} of each rule, the {@link Overlay} of all rules on a service, and a
 * {@link FaultExample} to keep as a test.
 */
@NullMarked
package dev.skew.alerts.overlay;

import org.jspecify.annotations.NullMarked;
