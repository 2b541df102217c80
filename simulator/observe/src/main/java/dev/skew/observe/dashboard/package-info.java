/**
 * Dashboards as data: the value, severity and query of every figure at one time.
 *
 * <p>{@link Dashboards} looks them up by name. Each is a {@code DashboardDefinition}, whose panels
 * {@code PanelEvaluator} evaluates. They read only time series, and must not depend on the
 * simulated world, its checkers or any renderer.
 */
@NullMarked
package dev.skew.observe.dashboard;

import org.jspecify.annotations.NullMarked;
