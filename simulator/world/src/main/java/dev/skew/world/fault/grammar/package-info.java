/** Parses and renders fault commands and writes their help, all from the declarations. */
@NullMarked
package dev.skew.world.fault.grammar;

import org.jspecify.annotations.NullMarked;
