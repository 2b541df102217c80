/**
 * What stands in for the JVM of a node: its one thread, timers, randomness and stored data. Skew
 * and the code inside a node both see these types, so they use only the JDK.
 */
@NullMarked
package dev.skew.system.pekko.process;

import org.jspecify.annotations.NullMarked;
