package dev.skew.rehearse.adopt;

import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Optional;

/**
 * The series of one job that a selector of an alert, or of its recording rules, matches.
 *
 * @param job the default name of the scrape job
 * @param isOfApplication whether only the components of the planned application have them
 * @param signal empty unless the metric is bound to one
 * @param series examples, under the names of the automatic plans
 */
public record Reading(
    VectorSelector selector,
    String job,
    boolean isOfApplication,
    Optional<Signal> signal,
    List<Labels> series) {}
