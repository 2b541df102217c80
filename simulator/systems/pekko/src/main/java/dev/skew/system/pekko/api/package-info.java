/**
 * The state of a Pekko cluster as plain values, and a team's invariants about it. Nothing here uses
 * Pekko.
 */
@NullMarked
package dev.skew.system.pekko.api;

import org.jspecify.annotations.NullMarked;
