/** Loads history for backtests through the HTTP query API of Prometheus or a compatible server. */
@NullMarked
package dev.skew.alerts.history;

import org.jspecify.annotations.NullMarked;
