/** Discovery of the simulated systems. Each layer asks for the facet of them that it needs. */
@NullMarked
package dev.skew.world.plugin;

import org.jspecify.annotations.NullMarked;
