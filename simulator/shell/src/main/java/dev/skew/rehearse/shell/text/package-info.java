/**
 * The text tools of the shell. Each is a function of an {@link
 * dev.skew.rehearse.shell.text.Invocation}, which limits its work and output and gives it only
 * simulated files.
 */
@NullMarked
package dev.skew.rehearse.shell.text;

import org.jspecify.annotations.NullMarked;
