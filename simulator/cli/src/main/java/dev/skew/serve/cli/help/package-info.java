/** The text of {@code --help}, from the examples and option groups that commands declare. */
@NullMarked
package dev.skew.serve.cli.help;

import org.jspecify.annotations.NullMarked;
