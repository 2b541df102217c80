/**
 * Runs the shell language and its builtins. A command line runs as a {@code Task}, which can wait
 * for virtual time without a thread. A {@link dev.skew.rehearse.shell.interpreter.Shell} only reads
 * a run; its caller applies the changes.
 */
@NullMarked
package dev.skew.rehearse.shell.interpreter;

import org.jspecify.annotations.NullMarked;
