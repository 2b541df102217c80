/**
 * Label and annotation templates: the subset of Go's {@code text/template} that alerting rules use,
 * with the functions that Prometheus adds.
 *
 * <p>{@link AlertTemplate} is the entry point. A failed template expands to the error message of
 * Prometheus 2.42. This package does not depend on rules, and reads series only through {@link
 * TemplateQuery}.
 */
@NullMarked
package dev.skew.observe.template;

import org.jspecify.annotations.NullMarked;
