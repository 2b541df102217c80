/** The interface through which workloads reach a team's actors. It is loaded inside each node. */
@NullMarked
package dev.skew.system.pekko.adapter;

import org.jspecify.annotations.NullMarked;
