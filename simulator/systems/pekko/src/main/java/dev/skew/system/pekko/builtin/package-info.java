/**
 * The built-in application: shopping carts that are sharded and persistent, and one singleton. It
 * is loaded like a team's code.
 */
@NullMarked
package dev.skew.system.pekko.builtin;

import org.jspecify.annotations.NullMarked;
