/**
 * In-process instrumentation.
 *
 * <p>Recording takes constant time. Imports nothing.
 */
@NullMarked
package dev.skew.world.meter;

import org.jspecify.annotations.NullMarked;
