/**
 * Line editing for the on-call shell. {@link dev.skew.serve.cli.terminal.LineEditor} connects a
 * JLine terminal to a {@link dev.skew.training.live.Session}, which may be local or remote.
 */
@NullMarked
package dev.skew.serve.cli.terminal;

import org.jspecify.annotations.NullMarked;
