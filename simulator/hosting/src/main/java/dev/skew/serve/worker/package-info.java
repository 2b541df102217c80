/** The threads on which jobs compute, and the distribution of a tuning's runs over a cluster. */
@NullMarked
package dev.skew.serve.worker;

import org.jspecify.annotations.NullMarked;
