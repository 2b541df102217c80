/**
 * Finds the origin of an incident in an application's metrics, and drafts the application.
 *
 * <p>A failure spreads to the callers of a service, so the largest change is often not the origin.
 * {@code Change} finds the lasting departures of each series from its earlier level. {@code
 * Origins} then marks a change as an effect if another one overlaps it, begins no later within a
 * margin, and is large enough to cause it: a change of a callee, or more traffic from users.
 * Services are ranked by the changes that remain. For example, if {@code web} and its callee {@code
 * stock} both slow down, and {@code stock} accounts for at least a quarter of the delay of {@code
 * web}, only the change of {@code stock} counts.
 */
@NullMarked
package dev.skew.system.service.incident;

import org.jspecify.annotations.NullMarked;
