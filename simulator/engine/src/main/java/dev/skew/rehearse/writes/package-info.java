/**
 * Follows clients' writes through a replay of a run: which were lost or missed by a read, and the
 * sequence diagram of one of them.
 *
 * <p>It observes runs without affecting them. It must not import {@code serve} or depend on
 * rendering.
 */
@NullMarked
package dev.skew.rehearse.writes;

import org.jspecify.annotations.NullMarked;
