/** Gives each job the same input through every front end, and compares the results. */
@NullMarked
package dev.skew.serve.parity;

import org.jspecify.annotations.NullMarked;
