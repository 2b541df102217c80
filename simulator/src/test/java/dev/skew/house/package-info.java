/**
 * Checks of the project itself: package order, source style, API compatibility and that every spec
 * ran.
 */
@NullMarked
package dev.skew.house;

import org.jspecify.annotations.NullMarked;
