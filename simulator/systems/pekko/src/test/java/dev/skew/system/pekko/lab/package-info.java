/** Compares the simulation with a real Pekko cluster, under the same faults. */
@NullMarked
package dev.skew.system.pekko.lab;

import org.jspecify.annotations.NullMarked;
