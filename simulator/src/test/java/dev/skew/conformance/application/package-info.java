/**
 * Compares the alerts that Skew predicts for an application with those of the real programs.
 *
 * <p>Each {@code Fault} runs against a {@code Stack} twice: in an {@code ApplicationLab} on
 * loopback, and as a {@code Prediction}. Both give an {@code Outcome}, and a {@code Comparison}
 * scores them. See {@code docs/development/conformance.md}.
 */
@NullMarked
package dev.skew.conformance.application;

import org.jspecify.annotations.NullMarked;
