/** The operating system around a server: its resources, and the processes that compete for them. */
@NullMarked
package dev.skew.world.host;

import org.jspecify.annotations.NullMarked;
