/**
 * Finds the code of the nodes, and loads it apart from Skew with its calls redirected. No other
 * package rewrites classes.
 */
@NullMarked
package dev.skew.system.pekko.rewrite;

import org.jspecify.annotations.NullMarked;
