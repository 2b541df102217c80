package dev.skew.rehearse.incident.metrics;

import dev.skew.rehearse.incident.sheet.Quantity;
import java.time.Instant;
import java.util.Optional;

/**
 * A lasting rise of the errors or the latency of a service. Its times lie midway between samples.
 *
 * @param size the share of the otherwise successful requests that fail, for an error ratio; the
 *     median during the rise for any other quantity
 * @param isStartSeen false if it began before the data, so that the start is that of the data
 * @param end empty if it lasts to the end of the data
 * @param evidence a sentence that describes it
 */
public record RecordedSymptom(
    String service,
    Quantity quantity,
    double size,
    Instant start,
    boolean isStartSeen,
    Optional<Instant> end,
    String evidence) {}
