/** Tests of multi-server clusters. */
@NullMarked
package dev.skew.serve.cluster;

import org.jspecify.annotations.NullMarked;
