/**
 * Exports the signals of an application process under the metric names that a monitoring profile
 * binds to them. A {@link dev.skew.observe.binding.Binding} is data, and {@link
 * dev.skew.observe.binding.BoundExporter} is its only interpreter.
 */
@NullMarked
package dev.skew.observe.binding;

import org.jspecify.annotations.NullMarked;
