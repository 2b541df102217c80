/**
 * The grammar of the on-call shell, a subset of bash, and its small languages: globs, braces,
 * arithmetic and printf formats. It is independent of the simulation.
 */
@NullMarked
package dev.skew.rehearse.shell.syntax;

import org.jspecify.annotations.NullMarked;
