/** Utilities shared by tests. */
@NullMarked
package dev.skew.testkit;

import org.jspecify.annotations.NullMarked;
