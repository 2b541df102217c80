/** Loads history for backtests from files, or through the query API of Prometheus. */
@NullMarked
package dev.skew.alerts.history;

import org.jspecify.annotations.NullMarked;
