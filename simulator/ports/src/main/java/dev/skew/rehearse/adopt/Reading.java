package dev.skew.rehearse.adopt;

import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The series of one job that a selector of an alert, or of its recording rules, matches.
 *
 * @param job the default name of the scrape job
 * @param isOfApplication whether only the services of the system or of the planned application have
 *     them
 * @param signal empty unless the metric is bound to one
 * @param series the series, as exported, before any renaming
 * @param services the services whose targets export the series, in order
 */
public record Reading(
    VectorSelector selector,
    String job,
    boolean isOfApplication,
    Optional<Signal> signal,
    List<Labels> series,
    Set<String> services) {}
