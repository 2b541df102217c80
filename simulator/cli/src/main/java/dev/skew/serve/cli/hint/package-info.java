/** Names the right command for a file that was given to another. */
@NullMarked
package dev.skew.serve.cli.hint;

import org.jspecify.annotations.NullMarked;
