/**
 * Current and past cluster state for visualization: machines as an engineer sees them and, for a
 * trainer, messages and the links affected by faults.
 *
 * <p>It observes runs without affecting them. It must not import {@code serve} or depend on
 * rendering.
 */
@NullMarked
package dev.skew.rehearse.scene;

import org.jspecify.annotations.NullMarked;
