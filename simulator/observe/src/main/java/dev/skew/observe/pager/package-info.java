/**
 * A model of Alertmanager in virtual time.
 *
 * <p>{@link Routing} is its configuration. {@link Pager} receives alert transitions and produces
 * the notifications. This package must not depend on how alerts are evaluated.
 */
@NullMarked
package dev.skew.observe.pager;

import org.jspecify.annotations.NullMarked;
