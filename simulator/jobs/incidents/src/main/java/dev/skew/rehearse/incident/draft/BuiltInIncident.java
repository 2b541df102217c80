package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Timeline;
import java.util.function.LongUnaryOperator;

/**
 * A published incident that is bundled with Skew.
 *
 * @param scenarioText the YAML of its scenario
 * @param toVirtualNanos maps a row's offset to the scenario's virtual time, which can be compressed
 */
public record BuiltInIncident(
    String name, Timeline timeline, String scenarioText, LongUnaryOperator toVirtualNanos) {}
