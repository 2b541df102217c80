/** Checks that each cause of a drill pages, lasts, and can be resolved. */
@NullMarked
package dev.skew.training.check;

import org.jspecify.annotations.NullMarked;
