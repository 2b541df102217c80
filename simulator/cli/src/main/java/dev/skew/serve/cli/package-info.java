/**
 * The command line: parses arguments, runs commands and prints human-readable or machine-readable
 * results.
 *
 * <p>{@link dev.skew.serve.cli.Main} builds the object graph by hand. Each subpackage holds the
 * commands of one subject. Only these packages write to the console, read the wall clock (to
 * measure elapsed time) and choose an exit code.
 */
@NullMarked
package dev.skew.serve.cli;

import org.jspecify.annotations.NullMarked;
