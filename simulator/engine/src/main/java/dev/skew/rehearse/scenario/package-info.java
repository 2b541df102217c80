/**
 * Scenario files as records, and the reader that parses them or lists all their errors.
 *
 * <p>{@link dev.skew.rehearse.scenario.Scenario} is composed of one small record per component.
 * {@link dev.skew.rehearse.scenario.ScenarioReader} reads them by field tables, which also generate
 * the published JSON Schema and the key reference, so that the three cannot diverge. This package
 * imports world.topology, world.fault and the alert and query types of observe; it runs nothing.
 */
@NullMarked
package dev.skew.rehearse.scenario;

import org.jspecify.annotations.NullMarked;
