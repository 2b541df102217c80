/** Shared by all commands: the console, exit codes, output formats and progress lines. */
@NullMarked
package dev.skew.serve.cli.console;

import org.jspecify.annotations.NullMarked;
