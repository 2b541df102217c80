/** Computes the measures of a run, and checks its expectations and success criteria. */
@NullMarked
package dev.skew.rehearse.measure;

import org.jspecify.annotations.NullMarked;
