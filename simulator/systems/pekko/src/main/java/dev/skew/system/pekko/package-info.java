/** Machines that run a real Pekko actor system, with a team's own code. */
@NullMarked
package dev.skew.system.pekko;

import org.jspecify.annotations.NullMarked;
