/** Output files that are replaced atomically. */
@NullMarked
package dev.skew.runs.file;

import org.jspecify.annotations.NullMarked;
