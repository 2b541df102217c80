/**
 * Lays faults over recorded traffic, and evaluates unchanged rules on the result. {@code Overlays}
 * gives the {@code RuleResponse} of each rule, the {@code Overlay} of all rules on a service, and a
 * {@code FaultExample} to keep as a test.
 *
 * <p>A history has few incidents, but it has the real traffic, on which a threshold depends. An
 * overlay changes the samples of a service's request metrics as a fault would, for example by
 * moving some growth from the counter of successes to that of errors. The samples are computed when
 * read, and only a short range is evaluated, so one fault can be tried at many times of the week.
 * That shows, for example, a rule on a number of errors that catches an outage at noon and misses
 * it at night.
 */
@NullMarked
package dev.skew.history.overlay;

import org.jspecify.annotations.NullMarked;
