/** Writes scenario files, for the jobs that derive one scenario from another. */
@NullMarked
package dev.skew.rehearse.compose;

import org.jspecify.annotations.NullMarked;
