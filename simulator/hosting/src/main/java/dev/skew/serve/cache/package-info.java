/** Keeps the simulated runs of tunings on disk. */
@NullMarked
package dev.skew.serve.cache;

import org.jspecify.annotations.NullMarked;
