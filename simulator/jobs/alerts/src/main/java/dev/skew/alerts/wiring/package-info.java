/** What a team's Prometheus servers scrape and load, and where they send alerts. */
@NullMarked
package dev.skew.alerts.wiring;

import org.jspecify.annotations.NullMarked;
