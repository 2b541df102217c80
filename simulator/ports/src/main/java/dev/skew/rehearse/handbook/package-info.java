/**
 * The on-call handbook: the bundled pages of {@code docs/operations}.
 *
 * <p>The pages are independent of any run. This package must not import {@code world} or the
 * simulation.
 */
@NullMarked
package dev.skew.rehearse.handbook;

import org.jspecify.annotations.NullMarked;
