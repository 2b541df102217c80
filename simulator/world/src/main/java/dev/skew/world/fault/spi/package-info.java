/** How a fault is declared: its syntax, validation, effect, drill class and search space. */
@NullMarked
package dev.skew.world.fault.spi;

import org.jspecify.annotations.NullMarked;
