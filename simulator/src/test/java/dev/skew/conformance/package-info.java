/**
 * Runs the same transcripts against Skew and against real servers.
 *
 * <p>A {@code Transcript} is a list of {@code Step}s, each a shell command whose output is reduced
 * to facts. A {@code Side} runs the commands: {@code Sandbox} is Skew, and {@code Lab} holds the
 * real programs of a {@code Rig}. The format is described in {@code
 * docs/development/conformance.md}.
 */
@NullMarked
package dev.skew.conformance;

import org.jspecify.annotations.NullMarked;
