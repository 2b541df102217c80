/** Discovery of the simulated systems; each layer looks up the interface that it needs. */
@NullMarked
package dev.skew.world.plugin;

import org.jspecify.annotations.NullMarked;
