/** Commands that run, replay, fork and search scenarios. */
@NullMarked
package dev.skew.serve.cli.run;

import org.jspecify.annotations.NullMarked;
