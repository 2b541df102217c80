/** Runs every scenario of the catalog and checks its expectations. */
@NullMarked
package dev.skew.scenarios;

import org.jspecify.annotations.NullMarked;
