/** Finds and reads the files that users give to any job. */
@NullMarked
package dev.skew.runs.input;

import org.jspecify.annotations.NullMarked;
