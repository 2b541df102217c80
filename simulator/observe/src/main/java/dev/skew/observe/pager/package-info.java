/**
 * A model of Alertmanager in virtual time.
 *
 * <p>{@link Routing} is its configuration. {@link Pager} receives alert transitions and produces
 * the notifications. This package must not depend on how alerts are evaluated.
 *
 * <p>An alert joins one group in each route that it matches. A new group is flushed after {@code
 * group_wait}, and then at every {@code group_interval}. A flush leaves out muted alerts, and
 * compares the rest with the group's last notification to decide whether there is news or a repeat
 * is due. Firings and pages therefore differ: ten alerts of one group can make one page, and a new
 * group whose alerts resolve within {@code group_wait} makes none.
 */
@NullMarked
package dev.skew.observe.pager;

import org.jspecify.annotations.NullMarked;
