/** Commands that open a shell or play a drill. */
@NullMarked
package dev.skew.serve.cli.drill;

import org.jspecify.annotations.NullMarked;
