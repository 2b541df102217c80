package dev.skew.observe.template;

import dev.skew.observe.telemetry.Labels;

/** One series of a query result, with the template fields {@code .Labels} and {@code .Value}. */
public record TemplateSample(Labels labels, double value) {}
