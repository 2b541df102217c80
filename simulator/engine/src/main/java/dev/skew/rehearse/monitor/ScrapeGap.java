package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.function.Predicate;

/**
 * A period in which a fault of the monitoring hid the series of some targets.
 *
 * @param untilMillis lies in the future while the fault is active
 */
public record ScrapeGap(Predicate<DiscoveredTarget> targets, long fromMillis, long untilMillis) {}
