/** Options and readers for scenarios, recordings, rule files and monitoring profiles. */
@NullMarked
package dev.skew.serve.cli.input;

import org.jspecify.annotations.NullMarked;
