/**
 * Shared live runs with an adjustable speed, which accept commands and recover the same history
 * after a crash. This package does not handle HTTP.
 *
 * <p>{@link dev.skew.serve.sandbox.SandboxEntity} journals a sandbox, and {@link
 * dev.skew.serve.sandbox.SandboxRun} is its run.
 */
@NullMarked
package dev.skew.serve.sandbox;

import org.jspecify.annotations.NullMarked;
