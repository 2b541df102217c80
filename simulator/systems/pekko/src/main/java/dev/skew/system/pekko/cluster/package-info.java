/** Runs the nodes on simulated machines, and checks them from outside. */
@NullMarked
package dev.skew.system.pekko.cluster;

import org.jspecify.annotations.NullMarked;
