/**
 * The code that runs inside a node, beside the team's code, and uses Pekko. Only the class loader
 * of the nodes loads it.
 */
@NullMarked
package dev.skew.system.pekko.node;

import org.jspecify.annotations.NullMarked;
