/** Computes independent runs on several threads, with the same results as on one. */
@NullMarked
package dev.skew.runs.parallel;

import org.jspecify.annotations.NullMarked;
